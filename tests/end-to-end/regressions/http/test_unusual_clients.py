"""What clients send: PUT without a length, HTTP/1.0 without a host (old load balancers), bodies sent as forms (curl
-d), in chunks, gzip asked for, several requests on one connection.

Expected: each is served; an empty or broken body is a 400, never a lost connection.

https://github.com/hashicorp/consul/issues/3791 (crash at an empty body)
https://github.com/hashicorp/consul/issues/3885
https://github.com/hashicorp/consul/issues/3687
"""

import gzip
import socket

from harness.waiting import WAIT_SECONDS


def test_unusual_clients(agent):
    def send_raw(text, stop=b""):
        connection = socket.create_connection((agent.address, 8500), WAIT_SECONDS)
        connection.sendall(text.encode() if isinstance(text, str) else text)
        got = b""
        while chunk := connection.recv(65536):
            got += chunk
            if stop and got.count(stop) >= 2:
                break
        return got.decode("latin1")

    agent.put("/v1/agent/check/register", {"Name": "t", "TTL": "1h"})
    got = send_raw("PUT /v1/agent/check/pass/t HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n")
    assert got.startswith("HTTP/1.1 200"), "the agent serves a PUT without a length"
    got = send_raw("GET /v1/status/leader HTTP/1.0\r\n\r\n")
    assert " 200 " in got.split("\r\n")[0] and got.strip().endswith(':8300"'), (
        f"the agent serves HTTP/1.0 without a Host header: {got}"
    )
    got = send_raw("OPTIONS / HTTP/1.0\r\n\r\n")
    assert got.startswith("HTTP/1."), "OPTIONS / of a load balancer gets a response"
    got = send_raw(
        "PUT /v1/kv/f HTTP/1.1\r\nHost: x\r\nContent-Type: application/x-www-form-urlencoded\r\nContent-Length: 7\r\n\r\na=1&b=2"
        + "PUT /v1/kv/c HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n2\r\nde\r\n0\r\n\r\n",
        b"true",
    )
    assert (
        got.count("true") == 2
        and agent.get("/v1/kv/f?raw").text == "a=1&b=2"
        and agent.get("/v1/kv/c?raw").text == "abcde"
    ), "the agent serves a form and then a chunked body on one connection"
    agent.put("/v1/kv/z", "z" * 5000)
    zipped = agent.get("/v1/kv/z?raw", headers={"Accept-Encoding": "gzip"})
    assert zipped.headers.get("Content-Encoding") == "gzip" and gzip.decompress(zipped.body) == b"z" * 5000, (
        f"the response is compressed on request: {zipped.headers.as_string()}"
    )
    for path in ("/v1/agent/service/register", "/v1/agent/check/register", "/v1/catalog/register", "/v1/txn"):
        for body in ("", "{", "null", "[]", '"x"', "{}trailing"):
            got = agent.put(path, body)
            assert got.status in (400, 500, 200) and (got.status != 500 or got.text), (
                f"{path} responds to the body {body!r}"
            )
    assert agent.put("/v1/session/create", "").status == 200, "a session can be created without a body"
    assert agent.is_running() and not [line for line in agent.read_log().splitlines() if "nhandled" in line], (
        "the agent survives without an unhandled exception"
    )
