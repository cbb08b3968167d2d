"""Expected: requests of curl and of nginx as a proxy are served as Go's server serves them; an HTTP check is evaluated
by the status alone.

https://github.com/hashicorp/consul-template/issues/170 (curl with a key that is not ASCII)
https://github.com/hashicorp/consul/issues/5440 (a body that stalls)
"""

import socket
import ssl
import subprocess
import threading

from harness.agents import Agent
from harness.files import get_binary
from harness.waiting import wait_until


def test_accepts_what_go_accepts():
    for command in (["ca", "create"], ["cert", "create", "-server"]):
        subprocess.run([get_binary(), "tls", *command], check=True, capture_output=True)
    files = {"cert_file": "dc1-server-consul-0.pem", "key_file": "dc1-server-consul-0-key.pem"}
    agent = Agent(config={"enable_debug": True, "ports": {"https": 8501}, "tls": {"https": files}})

    def connect(protocol=None):
        if protocol is None:
            return socket.create_connection((agent.address, 8500))
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        context.set_alpn_protocols([protocol])
        return context.wrap_socket(socket.create_connection((agent.address, 8501)))

    def assert_served(what, request, ending=b"true", protocol=None):
        with connect(protocol) as connection:
            connection.sendall(request)
            got = connection.makefile("rb").read()
        assert got.startswith(b"HTTP/1.1 200") and got.endswith(ending), f"the agent serves {what}"

    assert_served("HTTP/1.0 without a length", b"PUT /v1/kv/a HTTP/1.0\r\nHost: x\r\n\r\n")
    assert_served("HTTP/1.0 over TLS", b"PUT /v1/kv/a HTTP/1.0\r\n\r\n", protocol="http/1.1")
    assert_served("HTTP/1.0 with long headers", b"PUT /v1/kv/a HTTP/1.0\r\nCookie: " + b"c" * 20000 + b"\r\n\r\n")
    assert_served("HTTP/1.0 with a length", b"PUT /v1/kv/a HTTP/1.0\r\ncontent-length: 3\r\n\r\n\xe9\n\n")
    assert_served(
        "a header in Latin-1, and returns the unchanged value",
        b"GET /v1/kv/a?raw HTTP/1.0\r\nUser-Agent: caf\xe9\r\n\r\n",
        b"\xe9\n\n",
    )
    assert_served(
        "UTF-8 in the target, and a request after it",
        "PUT /v1/kv/ö HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n\r\nhiGET /v1/kv/%C3%B6?raw HTTP/1.0\r\n\r\n".encode(),
        b"hi",
    )
    assert_served(
        "a whole URL with another host", b"PUT http://y:8500/v1/kv/a HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"
    )
    got = agent.get("/v1/agent/health/service/name/gr%C3%B6")
    assert got.status == 404, "an unknown service whose name is not ASCII gets status 404"
    got = agent.get("/debug/pprof/profile?seconds=2000000000")
    assert got.status == 400, "a profile of 63 years is rejected"

    with connect("h2") as connection:
        connection.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + bytes([0, 0, 0, 4, 0, 0, 0, 0, 0]))
        frames = connection.makefile("rb")
        settings = frames.read(int.from_bytes(frames.read(9)[:3], "big"))
    assert bytes([0, 3, 0, 0, 0, 250]) in settings, "HTTP/2 allows 250 streams"

    service, stalled = socket.create_server((agent.address, 0)), []

    def serve():
        while True:
            client, _ = service.accept()
            try:
                request = client.recv(65536)
                client.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nab")
            except OSError:
                continue  # The probe has timed out; the next one follows.
            if b"/stalls" in request:
                stalled.append(client)
            else:
                client.close()

    threading.Thread(target=serve, daemon=True).start()
    for name in ("stalls", "ends"):
        agent.put(
            "/v1/agent/check/register",
            {
                "Name": name,
                "HTTP": f"http://{agent.address}:{service.getsockname()[1]}/{name}",
                "Interval": "1s",
                "Timeout": "1s",
            },
        )

    def passes(name):
        state = agent.get("/v1/agent/checks").json[name]
        return state["Status"] == "passing" and state["Output"].endswith("Output: ab")

    for name in ("stalls", "ends"):
        wait_until(lambda: passes(name), f"200 with a body that {name} is passing")
