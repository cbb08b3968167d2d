"""Settings, applications and failures that the other scenarios leave out."""
from traffic import *
import contextlib

TRACE_FIELDS = ("traceparent", "tracestate", "baggage", "b3", "x-b3-traceid", "x-b3-sampled", "uber-trace-id", "x-datadog-trace-id", "x-amzn-trace-id")


def says(t, service, cause):
    t.until(lambda: cause in t.text(f"{service.id}-sidecar-dc1.log"), f"the log of {service.id} says: {cause}")


def reset(sock):
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))


@scenario
def application_of_http_1_0(t):
    "An answer of HTTP/1.0 ends its connection, so the next request does not use it, however late the application closes."
    api = t.agent().service("api", config={"protocol": "http"})
    def answer(request):
        request.sock.sendall(b"HTTP/1.0 200 OK\r\nx-who: api\r\ncontent-length: %d\r\n\r\n%s" % (len(request.body), request.body))
        request.sock.recv(1)
        return "close"
    api.backend.answer = answer
    web = api.called_by("web")
    t.until(web.who, "a request is answered", "api")
    with web.connect() as sock:
        bodies = [b"", b"a", noise(100000), b"b"]
        t.equal([exchange(sock, request_bytes("/", {}, "POST", body)).body == body for body in bodies], [True] * 4, "answers on one connection of the caller")
