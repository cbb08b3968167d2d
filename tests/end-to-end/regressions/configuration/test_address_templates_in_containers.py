"""The address templates that Consul's maintainers gave in these threads for hosts with several addresses, and math
and mask, which releases 0.8.4 and 1.0.1 announced.

Expected: each is understood. Only `consul validate` is run: it evaluates them and listens nowhere.

https://github.com/hashicorp/consul/pull/2563
https://github.com/hashicorp/consul/issues/725
https://github.com/hashicorp/consul/pull/5701
https://github.com/hashicorp/consul/issues/3068
https://github.com/hashicorp/consul/issues/3633
"""

import os
import subprocess

from harness.files import get_binary, make_directory, write_file
from harness.hosts import get_address


def validate(key, template):
    path = write_file(
        os.path.join(make_directory(), "a.json"),
        {
            "server": True,
            "bootstrap_expect": 1,
            "data_dir": make_directory(),
            "bind_addr": get_address(),
            key: template,
        },
    )
    got = subprocess.run([get_binary(), "validate", path], capture_output=True, text=True)
    return got.returncode == 0, got.stdout + got.stderr


def test_address_templates_in_containers():
    lo = '{{ GetAllInterfaces | include "name" "^lo$" | include "type" "IPv4" '
    for key, template in (
        ("bind_addr", '{{ GetInterfaceIP "lo" }}'),
        ("bind_addr", '{{ GetAllInterfaces | include "network" "127.0.0.0/8" | attr "address" }}'),
        (
            "bind_addr",
            '{{ GetAllInterfaces | include "name" "^lo" | include "flags" "loopback|up" | include "type" "IPv4" | attr "address" }}',
        ),
        (
            "client_addr",
            '{{ GetAllInterfaces | include "type" "ip" | sort "type,size,address" | limit 2 | join "address" " " }}',
        ),
        (
            "client_addr",
            '{{GetAllInterfaces | include "type" "ip" | include "flags" "up" | sort "type,size,address" | offset -2 | limit 2 | join "address" " " }}',
        ),
        ("bind_addr", lo + '| math "address" "+5" | attr "address" }}'),
        ("bind_addr", lo + '| math "network" "+2" | attr "address" }}'),
        ("bind_addr", lo + '| math "mask" "24" | attr "address" }}'),
        ("bind_addr", lo + '| sort "default,-type,size" | attr "address" }}'),
    ):
        good, said = validate(key, template)
        assert good, f"{template}: {said.strip()[-260:]}"
