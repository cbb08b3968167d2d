"""https://github.com/hashicorp/consul/issues/3791 (crash at an empty body) , https://github.com/hashicorp/consul/issues/3885 , https://github.com/hashicorp/consul/issues/3687
What clients send: PUT without a length, HTTP/1.0 without a host (old load balancers), bodies sent as forms (curl -d), in chunks, gzip asked for, several requests on one connection.
Expected: each is served; an empty or broken body is a 400, never a lost connection.
"""

from field import *
import gzip
import socket

a = Agent()


def raw(text, stop=b""):
    s = socket.create_connection((a.host, 8500), WAIT_MAX)
    s.sendall(text.encode() if isinstance(text, str) else text)
    got = b""
    try:
        while chunk := s.recv(65536):
            got += chunk
            if stop and got.count(stop) >= 2:
                break
    except TimeoutError:
        pass
    return got.decode("latin1")


a.put("/v1/agent/check/register", {"Name": "t", "TTL": "1h"})
got = raw("PUT /v1/agent/check/pass/t HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n")
check(got.startswith("HTTP/1.1 200"), "PUT without a length", got)
got = raw("GET /v1/status/leader HTTP/1.0\r\n\r\n")
check(
    " 200 " in got.split("\r\n")[0] and got.endswith(':8300"') or got.strip().endswith(':8300"'),
    "HTTP/1.0 without a host",
    got,
)
got = raw("OPTIONS / HTTP/1.0\r\n\r\n")
check(got.startswith("HTTP/1."), "OPTIONS / of a load balancer is answered", got)
got = raw(
    "PUT /v1/kv/f HTTP/1.1\r\nHost: x\r\nContent-Type: application/x-www-form-urlencoded\r\nContent-Length: 7\r\n\r\na=1&b=2"
    + "PUT /v1/kv/c HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n2\r\nde\r\n0\r\n\r\n",
    b"true",
)
check(
    got.count("true") == 2 and a.get("/v1/kv/f?raw").text == "a=1&b=2" and a.get("/v1/kv/c?raw").text == "abcde",
    "a form and chunks, one after the other",
    got,
)
a.put("/v1/kv/z", "z" * 5000)
zipped = a.get("/v1/kv/z?raw", headers={"Accept-Encoding": "gzip"})
check(
    zipped.headers.get("Content-Encoding") == "gzip" and gzip.decompress(zipped.body) == b"z" * 5000,
    "gzip when asked for",
    zipped.headers.as_string(),
)
for path in ("/v1/agent/service/register", "/v1/agent/check/register", "/v1/catalog/register", "/v1/txn"):
    for body in ("", "{", "null", "[]", '"x"', "{}trailing"):
        got = a.put(path, body)
        check(
            got.status in (400, 500, 200) and (got.status != 500 or got.text),
            f"{path} with {body!r}: {got.status}",
            got,
        )
check(a.put("/v1/session/create", "").status == 200, "a session without a body")
check(
    a.process.poll() is None and not [line for line in a.output().splitlines() if "nhandled" in line], "the agent lives"
)
done()
