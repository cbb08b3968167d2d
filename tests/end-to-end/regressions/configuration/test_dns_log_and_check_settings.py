"""Keys of DNS, logs, checks and configuration entries have their effect in a running agent
(tests/support/surface/core.tsv).
"""

import os
import socket
import threading

from harness.agents import Agent
from harness.dns import parse_status
from harness.files import make_directory, write_file
from harness.hosts import get_address
from harness.waiting import wait_for_value, wait_until


def build_defaults(name):
    return {"kind": "service-defaults", "name": name, "protocol": "http"}


def test_dns_log_and_check_settings():
    asked = set()

    def start_recursor():
        server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        server.bind((get_address(1), 0))

        def respond():
            while True:
                query, sender = server.recvfrom(4096)
                asked.add(server)
                server.sendto(query[:2] + b"\x81\x83" + query[4:], sender)

        threading.Thread(target=respond, daemon=True).start()
        return "%s:%d" % server.getsockname()

    logs, pages = make_directory(), make_directory()
    write_file(pages + "/index.html", "my page")
    config = {
        "recursors": [start_recursor(), start_recursor()],
        "dns_config": {"recursor_strategy": "random", "recursor_timeout": "1m"},
        "addresses": {"dns": f"{get_address()} {get_address(2)}"},
        "log_file": logs + "/",
        "log_rotate_duration": "1s",
        "enable_syslog": True,
        "ui_dir": pages,
        "discard_check_output": True,
        "check": {"name": "beat", "ttl": "1h"},
        "config_entries": {"bootstrap": [build_defaults("web")]},
    }
    agent = Agent(config=config)
    wait_until(
        lambda: parse_status(agent.dig("example.org")) == "NXDOMAIN" and len(asked) == 2,
        "dns_config.recursor_strategy begins with either recursor",
        pause=0,
    )
    assert socket.socket().connect_ex((get_address(2), 8600)) == 0, "addresses.dns is listened on"
    assert agent.get("/ui/").text == "my page", "ui_dir is served"
    wait_until(
        lambda: agent.put("/v1/agent/reload") and len(os.listdir(logs)) > 1, "log_rotate_duration begins another file"
    )
    if not os.path.exists("/dev/log"):
        wait_until(lambda: "syslog" in agent.read_log().lower(), "enable_syslog reports that the host has no daemon")

    agent.put("/v1/agent/check/pass/beat?note=words")

    def read_check():
        return next(
            ((c["Status"], c["Output"]) for c in agent.get("/v1/health/node/n0").json if c["CheckID"] == "beat"), None
        )

    wait_for_value(read_check, ("passing", ""), "discard_check_output keeps the output from the catalog")

    wait_until(
        lambda: agent.get("/v1/config/service-defaults/web").status == 200, "config_entries.bootstrap is written"
    )
    agent.configure({**config, "config_entries": {"bootstrap": [build_defaults("db")]}})
    agent.put("/v1/agent/reload")
    wait_until(
        lambda: agent.get("/v1/config/service-defaults/db").status == 200,
        "a reload writes a new entry of config_entries.bootstrap",
    )

    agent.put(
        "/v1/agent/service/register",
        {"Kind": "connect-proxy", "Name": "proxy", "Port": 1, "Proxy": {"DestinationServiceName": "web"}},
    )

    def read_protocol(name):
        return agent.get("/v1/agent/service/" + name).json["Proxy"].get("Config", {}).get("protocol")

    wait_until(lambda: read_protocol("proxy") == "http", "a proxy gets the defaults of its service")
    agent.stop()
    agent.configure({"enable_central_service_config": False})
    agent.start()
    agent.put(
        "/v1/agent/service/register",
        {"Kind": "connect-proxy", "Name": "plain", "Port": 2, "Proxy": {"DestinationServiceName": "web"}},
    )
    assert read_protocol("plain") is None, "a proxy gets no defaults without enable_central_service_config"
