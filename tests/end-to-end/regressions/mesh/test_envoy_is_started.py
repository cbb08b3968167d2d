"""`connect envoy` starts a stand-in for Envoy, which reports what it got; gateways register themselves; `connect
expose` changes entries.
"""

import json
import os
import re
import subprocess

import pytest

from harness.files import get_binary, make_directory, write_file

STAND_IN = """#!/usr/bin/env python3
import json, os, signal, sys
if sys.argv[1:] == ["--version"]:
    print(f"\\nenvoy  version: 0123abc/{os.environ['VERSION']}/Clean/RELEASE/BoringSSL\\n")
    sys.exit()
signal.signal(signal.SIGTERM, lambda *_: os._exit(42))
file = sys.argv[2]
print(json.dumps({"pid": os.getpid(), "args": sys.argv[1:], "links": os.stat(file).st_nlink, "bootstrap": open(file).read()}), flush=True)
while "--wait" in sys.argv:
    signal.pause()
sys.exit(7)
"""


@pytest.mark.full(reason="about thirty commands")
def test_envoy_is_started(acl_agent):
    directory = make_directory()
    os.chmod(write_file(os.path.join(directory, "envoy"), STAND_IN), 0o755)
    acl_agent.manage(
        "PUT", "/v1/agent/service/register", {"Name": "web", "Port": 80, "Connect": {"SidecarService": {}}}
    )
    secret = acl_agent.manage("PUT", "/v1/acl/token", {"ServiceIdentities": [{"ServiceName": "web"}]})["SecretID"]
    # A program of that name in the working directory must not be run.
    os.chmod(write_file("./envoy", "#!/bin/sh\nexit 1\n"), 0o755)
    environment = {
        "PATH": f"{directory}:{os.environ['PATH']}",
        "VERSION": "1.26.4",
        "CONSUL_GRPC_ADDR": f"{acl_agent.address}:8502",
        "CONSUL_HTTP_ADDR": f"{acl_agent.address}:8500",
    }
    sidecar_command = [
        "connect",
        "envoy",
        "-sidecar-for",
        "web",
        "-token-file",
        write_file(os.path.join(directory, "token"), secret + "\n"),
    ]

    def run_envoy(*more, **env):
        return acl_agent.run_cli(*sidecar_command, *more, env={**environment, **env})

    run = run_envoy("--", "-l", "debug")
    got = json.loads(run.out)
    assert run.returncode == 7, "the exit code is Envoy's"
    assert got["args"][:1] + got["args"][2:] == ["--config-path", "--disable-hot-restart", "-l", "debug"], (
        f"Envoy gets the options behind --: {got['args']}"
    )
    assert got["bootstrap"] + "\n" == run_envoy("-bootstrap").out and f'"{secret}"' in got["bootstrap"], (
        "Envoy reads the bootstrap configuration, which has the token from the file"
    )
    assert got["links"] == 0, "the bootstrap is in no directory"
    assert "--disable-hot-restart" not in json.loads(run_envoy("--", "--restart-epoch", "1").out)["args"], (
        "hot restarts stay on for a user who manages them"
    )

    process = subprocess.Popen(
        [get_binary(), *sidecar_command, "--", "--wait"], env={**os.environ, **environment}, stdout=subprocess.PIPE
    )
    assert json.loads(process.stdout.readline())["pid"] == process.pid, "Envoy replaces the process"
    process.terminate()
    assert process.wait() == 42, "Envoy receives the signals"

    for version in "1.23.0", "1.99.0-dev", "2.0.0", "unknown":
        assert run_envoy(VERSION=version).returncode == 7, f"version {version} is started"
    run = run_envoy(VERSION="1.22.11")
    assert run.returncode == 1 and "1.22.11 is not supported" in run.err, "an older version is rejected"
    assert run_envoy("-ignore-envoy-compatibility", VERSION="1.22.11").returncode == 7, (
        "-ignore-envoy-compatibility accepts an older version"
    )
    for flags in (), ("-ignore-envoy-compatibility",):
        run = run_envoy("-envoy-binary", "/none", *flags)
        assert run.returncode == 1 and "/none: no such file" in run.err, "a missing program is named"

    def register_gateway(*flags):
        run = acl_agent.run_root_cli(
            "connect", "envoy", "-bootstrap", "-grpc-addr", ":8502", "-register", "-proxy-id", "g", *flags
        )
        assert run.returncode == 0, f"a gateway registers with {' '.join(flags)}"
        return acl_agent.manage("GET", "/v1/agent/service/g")

    got = register_gateway(
        "-gateway=mesh", "-address", '{{ "127.0.0.1" }}:8443', "-wan-address", "198.18.0.1:443", "-expose-servers"
    )
    assert (
        got["Service"],
        got["Address"],
        got["Port"],
        got["TaggedAddresses"]["wan"],
        got["Meta"],
        got["Proxy"].get("Config"),
    ) == (
        "mesh-gateway",
        "127.0.0.1",
        8443,
        {"Address": "198.18.0.1", "Port": 443},
        {"consul-wan-federation": "1"},
        None,
    ), f"the gateway is registered with its addresses: {got}"
    assert acl_agent.manage("GET", "/v1/agent/checks")["service:g"]["Type"] == "tcp", "the gateway has a TCP check"
    got = register_gateway("-gateway=mesh", "-address=127.0.0.1:8443", "-wan-address=127.0.0.1:443")["Proxy"]["Config"]
    assert got == {"envoy_gateway_no_default_bind": True, "envoy_gateway_bind_tagged_addresses": True}, (
        "the gateway listens on a WAN address of its host"
    )
    got = register_gateway("-gateway=terminating", "-address=192.0.2.1:1", "-bind-address=a=0.0.0.0:5")["Proxy"][
        "Config"
    ]
    assert got["envoy_gateway_bind_addresses"] == {"a": {"Address": "0.0.0.0", "Port": 5}}, (
        f"the gateway listens on the address of -bind-address: {got}"
    )

    def expose(service, *flags):
        return acl_agent.run_root_cli(
            "connect", "expose", "-ingress-gateway=in", f"-service={service}", "-port=80", *flags
        )

    acl_agent.manage("PUT", "/v1/config", {"Kind": "proxy-defaults", "Name": "global", "Config": {"protocol": "http"}})
    acl_agent.manage(
        "PUT", "/v1/config", {"Kind": "ingress-gateway", "Name": "in", "Meta": {"k": "v"}, "TLS": {"Enabled": True}}
    )
    for service, host in ("web", "old.example"), ("api", "api.example"), ("default/web", "web.example"):
        run = expose(service, "-protocol=http", f"-host={host}")
        assert "Successfully updated" in run.out and run.returncode == 0, f"{service} is exposed as {host}"
    got = acl_agent.manage("GET", "/v1/config/ingress-gateway/in")
    assert (
        [(it["Name"], it["Hosts"]) for it in got["Listeners"][0]["Services"]]
        == [("web", ["web.example"]), ("api", ["api.example"])]
        and got["Meta"] == {"k": "v"}
        and got["TLS"]["Enabled"]
    ), f"the entry keeps what it had: {got}"
    assert acl_agent.run_root_cli("intention", "check", "in", "api").out == "Allowed\n", (
        "the gateway may call the service"
    )
    acl_agent.manage("PUT", "/v1/connect/intentions/exact?source=in&destination=api", {"Action": "deny"})
    run = expose("api", "-protocol=http", "-host=api.example")
    assert "already exposed" in run.out and "already exists" in run.out and "denies" in run.err, (
        "a second run changes nothing, not even a deny"
    )
    assert "conflicting protocol" in expose("db").err, "another protocol on the port is rejected"

    run = acl_agent.run_cli("troubleshoot", "ports", "-ports=8500,1")
    assert re.fullmatch(
        rf"TCP: Port 8500 on {acl_agent.address} is open\nTCP: Port 1 on {acl_agent.address} is closed.*\n", run.out
    ), "troubleshoot ports tells open from closed"
