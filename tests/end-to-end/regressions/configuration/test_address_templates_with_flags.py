"""Address templates that select by the flags of interfaces, on lo, a bridge and one without multicast.

Expected: the addresses that Consul 1.7.3 finds. Only `consul validate` is run: it names the text that is no address.
"""

import os
import subprocess

from harness.files import get_binary, make_directory, write_file
from harness.hosts import get_address, run_ip


def test_address_templates_with_flags():
    for name, own, multicast in ("eth0", "10.0.0.5/24", "on"), ("eth1", "10.0.1.5/24", "off"):
        for command in (
            f"link add {name} type bridge",
            f"address add {own} dev {name}",
            f"link set {name} multicast {multicast} up",
        ):
            run_ip(command)
    for step, expected in (
        ('exclude "flags" "loopback|link-local unicast"', "10.0.0.5,10.0.1.5"),
        ('include "flags" "broadcast"', "10.0.0.5,10.0.1.5"),
        ('include "flags" "up|multicast"', "10.0.0.5"),
        ('exclude "flags" "point-to-point"', "127.0.0.1,10.0.0.5,10.0.1.5"),
        ('exclude "flags" "loopback" | exclude "rfc" "3927"', "10.0.0.5,10.0.1.5"),
    ):
        template = '<{{ GetAllInterfaces | include "type" "IPv4" | %s | join "address" "," }}>' % step
        path = write_file(
            os.path.join(make_directory(), "a.json"),
            {"data_dir": make_directory(), "bind_addr": get_address(), "advertise_addr": template},
        )
        got = subprocess.run([get_binary(), "validate", path], capture_output=True, text=True)
        assert f"<{expected}>" in got.stdout + got.stderr, step
