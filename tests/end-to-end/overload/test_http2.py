"""Anonymous HTTP/2 clients fill the memory of each kind of listener, and legitimate clients use the same listeners."""

import contextlib
import struct
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from harness import pki
from harness.acl import ROOT_TOKEN
from harness.http2 import (
    DATA,
    END_HEADERS,
    END_STREAM,
    HEADERS,
    PREFACE,
    SETTINGS,
    WINDOW_UPDATE,
    encode_frame,
    encode_headers,
    encode_literal,
    read_frames,
)
from harness.mesh import register_sidecar
from harness.waiting import run_in_background, wait_until
from harness.xds import Envoy
from overload.agents import call, read_gauge, read_rejections, start_agent
from overload.listeners import (
    CONTINUATION,
    GATEWAY_PORT,
    GRPC_PORT,
    build_config,
    build_renewal,
    connect,
    encode_head,
    get,
    start_gateway,
    start_mesh,
    start_proxy,
)

UPSTREAM_PORT, METRICS_PORT = 9000, 9102
ATTACK_SECONDS = 8
NO_WINDOW = encode_frame(SETTINGS, 0, 0, struct.pack(">HI", 4, 0))
OPEN_WINDOW = encode_frame(SETTINGS, 0, 0) + encode_frame(WINDOW_UPDATE, 0, 0, struct.pack(">I", 1 << 30))

each_attack = pytest.mark.parametrize(
    ("load", "addresses"), [(load, addresses) for load in ("cookies", "ordinary") for addresses in (1, 200)]
)


def start_client_agent():
    config = build_config()
    start_agent(0, None, config)
    return start_agent(1, 200, config, role=())


def encode_attack(load, path, count, cookie_repeats, method="GET", flags=END_HEADERS | END_STREAM):
    """Returns requests whose responses the client never accepts. One byte repeats a cookie of 4,000 bytes."""
    head = encode_head(method, path)
    cookie = b"\x60" + encode_literal("a" * (4000 if load == "cookies" else 10))
    repeats = b"\xbe" * (cookie_repeats if load == "cookies" else 1)
    requests = (encode_frame(HEADERS, flags, 1 + 2 * n, head + (b"" if n else cookie) + repeats) for n in range(count))
    return PREFACE + NO_WINDOW + b"".join(requests)


def assert_survives(victim, address, port, data, addresses, probe):
    """Keeps up to 190 connections open, and replaces those that the victim closes. `probe` must succeed meanwhile."""
    wait_until(probe, "the probe succeeds before the attack")
    stopping, held, results = threading.Event(), [], []

    def attack():
        while not stopping.is_set():
            with contextlib.suppress(OSError):
                held.append(connect(address, port, f"127.9.9.{1 + len(held) % addresses}"))
                held[-1].sendall(data)
            if len(held) >= 190:
                held[-190].close()
                time.sleep(0.02)

    attacker = run_in_background(attack)
    end = time.monotonic() + ATTACK_SECONDS
    try:
        while time.monotonic() < end or (len(held) < 200 and time.monotonic() < end + 30):
            results.append(probe())
            time.sleep(0.1)
    finally:
        stopping.set()
        attacker.result()
    victim.assert_running()
    print(f"{len(held)} connections, {len(results)} probes, peak RSS {victim.read_memory_mib('VmHWM'):.0f} MiB")
    assert "OutOfMemory" not in victim.read_log(), "no allocation fails"
    assert all(results), f"other clients are served during the attack, but {results.count(False)} requests failed"


@each_attack
@pytest.mark.parametrize("role", ["server", "client"])
def test_agent_survives(role, load, addresses):
    agent = start_agent(0, 512, build_config()) if role == "server" else start_client_agent()
    data = encode_attack(load, "/v1/kv/a" if load == "cookies" else "/ui/", 250, 250)
    assert_survives(agent, agent.address, pki.HTTPS_PORT, data, addresses, build_renewal(agent))
    wait_until(lambda: "request_memory" in read_rejections(agent), "the agent counts the closed connections")


@each_attack
def test_grpc_port_survives(load, addresses):
    agent = start_client_agent()
    renew = build_renewal(agent)
    proxy = Envoy(agent, register_sidecar(agent, "web"), token=ROOT_TOKEN)
    wait_until(lambda: proxy.get_listener("public_listener"), "the proxy gets its listener")
    # Kestrel keeps a stream whose request has not ended, even after the response.
    data = encode_attack(load, "/unknown.Service/Method", 2000, 1, "POST", END_HEADERS)
    assert_survives(agent, agent.address, GRPC_PORT, data, addresses, renew)
    register_sidecar(agent, "web", ["db"])
    wait_until(lambda: any(it.startswith("db.") for it in proxy.clusters), "the proxy's stream has stayed open")


def encode_proxy_attack(load):
    """The proxy rejects this method by itself, so the application and its sidecar get no load."""
    return encode_attack(load, "/", 1000, 13, "BAD")


@each_attack
def test_gateway_survives(load, addresses):
    agent = start_mesh()
    gateway, data = start_gateway(agent), encode_proxy_attack(load)
    assert_survives(gateway, agent.address, GATEWAY_PORT, data, addresses, lambda: get(agent.address, GATEWAY_PORT))
    assert "have filled their memory" in gateway.read_log(), "the gateway logs why it closes connections"


@each_attack
@pytest.mark.parametrize("port", [UPSTREAM_PORT, METRICS_PORT])
def test_sidecar_survives(port, load, addresses):
    agent = start_mesh()
    flags = ("-proxy-id", register_sidecar(agent, "app", ["web"]), "-metrics-bind", f"127.0.0.1:{METRICS_PORT}")
    sidecar, data = start_proxy(agent, 200, *flags), encode_proxy_attack(load)
    assert_survives(sidecar, "127.0.0.1", port, data, addresses, lambda: get("127.0.0.1", UPSTREAM_PORT))
    assert "have filled their memory" in sidecar.read_log(), "the sidecar logs why it closes connections"


def send_requests(connection, count, path, first=0, **headers):
    fields = {":method": "GET", ":scheme": "https", ":authority": "app.test", ":path": path, **headers}
    connection.sendall(b"".join(encode_headers(fields, ends=True, stream=1 + 2 * (first + n)) for n in range(count)))


def count_bodies(frames, count, text):
    """Reads `count` responses, and returns how many of their frames contain the text."""
    found = 0
    for kind, flags, payload in frames:
        found += kind == DATA and text in payload
        count -= kind in (DATA, HEADERS) and flags & END_STREAM
        if not count:
            break
    return found


def test_2000_blocking_queries_from_one_address():
    agent = start_client_agent()
    wait_until(lambda: call(agent, "PUT", "/v1/kv/a", "1").status == 200, "the agent reaches its server")
    path = f"/v1/kv/a?raw&index={call(agent, 'GET', '/v1/kv/a').json[0]['ModifyIndex']}"
    connections = [connect(agent.address, pki.HTTPS_PORT) for _ in range(8)]
    for connection in connections:
        connection.sendall(PREFACE + OPEN_WINDOW)
        send_requests(connection, 250, path, **{"x-consul-token": ROOT_TOKEN})
    # Each query takes 21 KiB of an account of 117 MiB.
    wait_until(lambda: read_gauge(agent, "overload_account_usage") > 2000 * 21 / 1024 / 117, "all queries wait")
    call(agent, "PUT", "/v1/kv/a", "changed")
    assert [count_bodies(read_frames(it), 250, b"changed") for it in connections] == [250] * 8
    assert not read_rejections(agent), "the agent rejects nothing"


def test_one_request_with_the_largest_headers():
    agent = start_client_agent()
    headers = {f"x-{n}": "a" * 16_000 for n in range(65)}
    lines = "".join(f"{name}: {value}\r\n" for name, value in headers.items())
    assert get(agent.address, pki.HTTPS_PORT, "/ui/", lines), "the agent accepts 1 MB of headers in HTTP/1.1"
    with connect(agent.address, pki.HTTPS_PORT) as connection:
        head = encode_head("GET", "/ui/")
        frames = [encode_frame(HEADERS, END_STREAM, 1, head)]
        frames += [
            encode_frame(CONTINUATION, 0, 1, b"\0" + encode_literal(k) + encode_literal(v)) for k, v in headers.items()
        ]
        connection.sendall(PREFACE + OPEN_WINDOW + b"".join(frames) + encode_frame(CONTINUATION, END_HEADERS, 1))
        assert count_bodies(read_frames(connection), 1, b"<html"), "the agent accepts 1 MB of headers in HTTP/2"


def test_load_balancer_in_front_of_a_gateway():
    """One address sends many requests with large cookies over a few connections."""
    agent = start_mesh()
    gateway = start_gateway(agent)
    wait_until(lambda: get(agent.address, GATEWAY_PORT), "the gateway serves a client")

    def forward(_):
        with connect(agent.address, GATEWAY_PORT) as connection:
            connection.sendall(PREFACE + OPEN_WINDOW)
            frames, served = read_frames(connection), 0
            for first in range(0, 1000, 25):
                send_requests(connection, 25, "/", first, cookie="a" * 8000)
                served += count_bodies(frames, 25, b"web")
            return served

    with ThreadPoolExecutor(4) as pool:
        assert list(pool.map(forward, range(4))) == [1000] * 4
    assert "have filled their memory" not in gateway.read_log(), "the gateway closes no connection"
