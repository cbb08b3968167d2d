"""https://github.com/hashicorp/consul-template/issues/170 (curl with a key that is not ASCII) , https://github.com/hashicorp/consul/issues/5440 (a body that stalls)
Expected: requests of curl and of nginx as a proxy are served as Go's server serves them; an HTTP check is judged by the status alone.
"""

from field import *
import socket
import ssl
import threading

os.chdir(temp())
for command in (["ca", "create"], ["cert", "create", "-server"]):
    subprocess.run([BINARY, "tls", *command], check=True, capture_output=True)
files = {"cert_file": "dc1-server-consul-0.pem", "key_file": "dc1-server-consul-0-key.pem"}
a = Agent(config={"enable_debug": True, "ports": {"https": 8501}, "tls": {"https": files}})


def connect(protocol=None):
    if protocol is None:
        return socket.create_connection((a.host, 8500))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    context.set_alpn_protocols([protocol])
    return context.wrap_socket(socket.create_connection((a.host, 8501)))


def served(what, request, ending=b"true", protocol=None):
    with connect(protocol) as connection:
        connection.sendall(request)
        got = connection.makefile("rb").read()
    check(got.startswith(b"HTTP/1.1 200") and got.endswith(ending), what, got)


served("HTTP/1.0 without a length", b"PUT /v1/kv/a HTTP/1.0\r\nHost: x\r\n\r\n")
served("the same over TLS", b"PUT /v1/kv/a HTTP/1.0\r\n\r\n", protocol="http/1.1")
served("the same with a long head", b"PUT /v1/kv/a HTTP/1.0\r\nCookie: " + b"c" * 20000 + b"\r\n\r\n")
served("HTTP/1.0 with a length", b"PUT /v1/kv/a HTTP/1.0\r\ncontent-length: 3\r\n\r\n\xe9\n\n")
served(
    "its body is unchanged; a header in Latin-1",
    b"GET /v1/kv/a?raw HTTP/1.0\r\nUser-Agent: caf\xe9\r\n\r\n",
    b"\xe9\n\n",
)
served(
    "UTF-8 in the target, and a request after it",
    "PUT /v1/kv/ö HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n\r\nhiGET /v1/kv/%C3%B6?raw HTTP/1.0\r\n\r\n".encode(),
    b"hi",
)
served("a whole URL with another host", b"PUT http://y:8500/v1/kv/a HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n")
got = a.get("/v1/agent/health/service/name/gr%C3%B6")
check(got.status == 404, "a reason that is not ASCII", got)
got = a.get("/debug/pprof/profile?seconds=2000000000")
check(got.status == 400, "a profile of 63 years is refused", got)

with connect("h2") as connection:
    connection.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + bytes([0, 0, 0, 4, 0, 0, 0, 0, 0]))
    frames = connection.makefile("rb")
    settings = frames.read(int.from_bytes(frames.read(9)[:3], "big"))
check(bytes([0, 3, 0, 0, 0, 250]) in settings, "HTTP/2 allows 250 streams", settings)

service, stalled = socket.create_server((a.host, 0)), []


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
    a.put(
        "/v1/agent/check/register",
        {"Name": name, "HTTP": f"http://{a.host}:{service.getsockname()[1]}/{name}", "Interval": "1s", "Timeout": "1s"},
    )


def passes(name):
    state = a.get("/v1/agent/checks").json[name]
    return state["Status"] == "passing" and state["Output"].endswith("Output: ab")


for name in ("stalls", "ends"):
    check(until(lambda: passes(name)), f"200 with a body that {name} is passing")
done()
