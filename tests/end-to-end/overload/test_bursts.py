"""An anonymous client opens all its connections first, and then sends on all of them at once."""

import contextlib
import socket
import time

import pytest

from harness import pki
from harness.http2 import DATA, END_HEADERS, END_STREAM, HEADERS, PREFACE, SETTINGS, encode_frame, encode_literal
from harness.mesh import register_sidecar, write_config_entry
from harness.waiting import wait_until
from overload.agents import start_agent
from overload.listeners import (
    CONTINUATION,
    GATEWAY_PORT,
    build_config,
    build_renewal,
    connect,
    encode_head,
    get,
    start_gateway,
    start_mesh,
    start_proxy,
)

ROUNDS = 2
HANGING_PORT = 8081
PIECE_LENGTH = 120_000
BLOCKING_QUERY = "/v1/catalog/services?index=999999&wait=5m"


def encode_http1(load, path, fields):
    head = (
        f"{'GET' if load == 'bodies' else 'POST'} {path} HTTP/1.1\r\nHost: app.test\r\nTransfer-Encoding: chunked\r\n"
    )
    lines = "".join(f"{name}: {value}\r\n" for name, value in fields)
    rest = {"headers": lines, "trailers": f"\r\n0\r\n{lines}", "bodies": f"\r\nfffffff\r\n{'x' * 960_000}"}
    return (head + rest[load]).encode()


def encode_http2(load, path, fields):
    start = PREFACE + encode_frame(SETTINGS, 0, 0)
    if load == "bodies":
        heads = b"".join(encode_frame(HEADERS, END_HEADERS, 1 + 2 * n, encode_head("GET", path)) for n in range(15))
        return start + heads + b"".join(encode_frame(DATA, 0, 1 + 2 * (n // 4), b"x" * 16_000) for n in range(60))
    start += encode_frame(HEADERS, 0 if load == "headers" else END_HEADERS, 1, encode_head("POST", path))
    if load == "trailers":
        start += encode_frame(HEADERS, END_STREAM, 1)
    literals = (b"\0" + encode_literal(name) + encode_literal(value) for name, value in fields)
    return start + b"".join(encode_frame(CONTINUATION, 0, 1, it) for it in literals)


def send_at_once(address, port, protocol, count, data, network):
    """Returns how many connections were opened. Each address opens 190, and no request is ever finished."""
    with contextlib.ExitStack() as stack:
        held = []
        for n in range(count):
            with contextlib.suppress(OSError):
                held.append(stack.enter_context(connect(address, port, f"{network}.{1 + n // 190}", protocol)))
        opened = len(held)
        for start in range(0, len(data), PIECE_LENGTH):
            held = [it for it in held if try_send(it, data[start : start + PIECE_LENGTH])]
        time.sleep(3)
    return opened


def try_send(connection, data):
    connection.settimeout(0.02)
    try:
        connection.sendall(data)
    except OSError:
        return False
    return True


def add_hanging_service(agent):
    """Routes the path `/hangs` to an application that accepts no connection. Returns its socket."""
    write_config_entry(agent, "service-intentions", "hangs", Sources=[{"Name": "*", "Action": "allow"}])
    start_proxy(agent, 1024, "-proxy-id", register_sidecar(agent, "hangs", Port=HANGING_PORT))
    rules = [
        {"Matches": [{"Path": {"Match": "prefix", "Value": "/hangs"}}], "Services": [{"Name": "hangs"}]},
        {"Services": [{"Name": "web"}]},
    ]
    write_config_entry(agent, "http-route", "all", Parents=[{"Name": "edge"}], Rules=rules)
    return socket.create_server(("127.0.0.1", HANGING_PORT))


@pytest.mark.parametrize("load", ["headers", "trailers", "bodies"])
@pytest.mark.parametrize("protocol", ["http/1.1", "h2"])
@pytest.mark.parametrize("role", ["server", "gateway"])
def test_process_with_512_mib_survives(role, protocol, load, request):
    """The headers and trailers are just below the listener's limits for headers."""
    if role == "server":
        victim = agent = start_agent(0, 512, build_config())
        port, count, serves = pki.HTTPS_PORT, 760, build_renewal(agent)
        path, fields = BLOCKING_QUERY if load == "bodies" else "/v1/acl/login", (990, 1000)
    else:
        agent = start_mesh()
        victim = start_gateway(agent)
        request.addfinalizer(add_hanging_service(agent).close)
        port, count, serves = GATEWAY_PORT, 3500, lambda: get(agent.address, GATEWAY_PORT)
        path, fields = "/hangs", (95, 590)
    encode = encode_http2 if protocol == "h2" else encode_http1
    data = encode(load, path, [(f"t{n}", "a" * fields[1]) for n in range(fields[0])])
    wait_until(serves, "ordinary requests succeed before the load")

    # Each round has new addresses. A close waits behind an unread body, so the old addresses can still be at their limit.
    for number in range(ROUNDS):
        opened = send_at_once(agent.address, port, protocol, count, data, network=f"127.9.{9 + number}")
        ended = time.monotonic()
        victim.assert_running()
        wait_until(serves, "ordinary requests succeed after the load")
        seconds = time.monotonic() - ended
        print(f"{opened} connections, served after {seconds:.1f} s, peak RSS {victim.read_memory_mib('VmHWM'):.0f} MiB")
        assert opened > 0.9 * count, "the load has opened its connections"
        assert seconds < 20, "ordinary requests succeed within 20 seconds after the load"

    log = victim.read_log()
    assert "OutOfMemory" not in log and "Insufficient memory" not in log, "no allocation fails"
    assert "this is a bug" not in log, "the process expects every error that the load causes"
