"""A firewall blocks a sidecar from other nodes, so all checks pass and all calls fail. Later a config entry closes
its listeners.

Expected: `status` and `troubleshoot call` report the failing calls with the proxy's error, and writing the config
entry warns.
"""

import http.client
import json
import re
import time

import pytest

from harness.acl import READ_ALL, build_token_header
from harness.agents import CONNECTION_ERRORS
from harness.faults import drop_packets, heal_network
from harness.mesh import start_proxy
from harness.waiting import run_in_background, wait_until
from harness.web import serve_http
from regressions.status.findings import read_findings, start_healthy_cluster, wait_for_status, wait_until_green


def call():
    try:
        connection = http.client.HTTPConnection("127.0.0.1", 9000, timeout=10)
        connection.request("GET", "/")
        return connection.getresponse().status == 204
    except CONNECTION_ERRORS:
        return False


def keep_calling():
    while True:
        call()
        time.sleep(0.2)


@pytest.mark.full(reason="five agents and two proxies, which report their traffic every five seconds")
def test_firewall_between_sidecars():
    (server, *_), (front, back) = start_healthy_cluster(clients=2)

    def write_extension(name, arguments):
        entry = {"Kind": "service-defaults", "Name": "api", "EnvoyExtensions": [{"Name": name, "Arguments": arguments}]}
        return server.run_cli("config", "write", "-", input=json.dumps(entry))

    serve_http(lambda _: (204, ""), ("127.0.0.1", 8080))
    for agent, name, upstreams in (
        (back, "api", []),
        (front, "web", [{"DestinationName": "api", "LocalBindPort": 9000}]),
    ):
        token = server.create_service_secret(name)
        sidecar = {
            "Address": agent.address,
            "Proxy": {"Upstreams": upstreams, "Config": {"bind_address": agent.address}},
            "Checks": [{"Name": "listens", "TTL": "1h", "Status": "passing"}],
        }
        registration = {"Name": name, "Port": 8080, "Connect": {"SidecarService": sidecar}}
        wait_until(
            lambda: (
                agent.put("/v1/agent/service/register", registration, headers={"X-Consul-Token": token}).status == 200
            ),
            f"{name} is registered",
        )
        start_proxy(agent, "-sidecar-for", name, "-token", token)
    server.run_cli("intention", "create", "web", "api")
    wait_until(call, "web reaches api")
    run_in_background(keep_calling)

    def diagnose():
        return server.run_cli("troubleshoot", "call", "web", "api")

    wait_until(
        lambda: "The observed calls succeed" in diagnose().out,
        "the diagnosis has the observed calls",
        pause=0.5,
        show=lambda: diagnose().out,
    )
    wait_until_green(server, "while the calls succeed")
    assert sum(server.manage("GET", "/v1/praetor/summary")["ServiceCounts"].values()) == 3, (
        "sidecars are not counted as services"
    )

    drop_packets(f"to {back.address} ipproto tcp dport 21000")
    error = rf"cannot connect to service api at {back.address}:21000"
    wait_for_status(
        server,
        3,
        rf"web -> api: Most of the observed calls fail.*{error}",
        "status reports the calls with the proxy's error",
    )
    got = diagnose()
    assert got.returncode == 3 and re.search(error, got.out), "troubleshoot call reports the proxy's error"
    assert (
        "21000" not in json.dumps(got := read_findings(server, build_token_header(server.create_token(READ_ALL))))
        and got
    ), f"the error needs agent:read: {got}"
    heal_network()
    wait_until_green(server, "without the firewall")

    got = write_extension(
        "builtin/lua",
        {"ProxyType": "connect-proxy", "Listener": "inbound", "Script": "function envoy_on_request(r) end"},
    )
    assert got.returncode == 0 and re.search(
        r"WARNING: .*builtin/lua\. 1 running proxy will close its listeners", got.err
    ), "writing Lua warns"
    server.manage("PUT", "/v1/config", {"Kind": "proxy-defaults", "Name": "global", "Config": {"protocol": "http"}})
    wait_for_status(server, 3, r"\ACRITICAL  A proxy of api rejects its configuration", "status has the cause first")
    assert "rejects its configuration" in diagnose().out.split("\n")[0], (
        f"troubleshoot call has the cause first: {diagnose().out}"
    )
    server.run_cli("config", "delete", "-kind", "service-defaults", "-name", "api")
    wait_until_green(server, "without the extension")
