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


@scenario
def application_resets(t):
    "A reset of tcp is in the log and the metrics. An answer of http that breaks off is never taken for a whole one."
    agent = t.agent()
    agent.config("service-defaults", "api", Protocol="http")
    store, api = agent.service("store", tcp=echo, start=False), agent.service("api")
    store.start(["-sidecar-for", "store", "-metrics-bind", f"{store.ip}:9102"])
    metrics, web = Target((store.ip, 9102)), store.called_by("web")
    counted = lambda outcome: f'connections_total{{direction="inbound",source="web",destination="store",outcome="{outcome}"}} 1\n' in metrics.get("/metrics").body.decode()
    with t.until(web.echoing, "an echo comes") as sock:
        reset(sock)
    t.until(lambda: counted("passed"), "a client's reset is no failure")
    store.backend.tcp = lambda sock: sock.recv(1) and reset(sock)
    t.equal(web.echoing(), None, "a connection that the application resets")
    says(t, store, f"the application at 127.0.0.1:{store.port} has reset the connection")
    t.until(lambda: counted("failed"), "the metrics count it")
    t.equal([metrics.get(page).status for page in ("/ready", "/config")], [200, 404], "the other pages of -metrics-bind")
    t.reaches(api.called_by("web"), "api")
    api.backend.answer = lambda request: reset(request.sock) or "close"
    t.equal(api.called_by("web").who(), 503, "a reset before the answer")
    says(t, api, "has ended the connection before its answer was complete")
    api.backend.answer = lambda request: request.sock.sendall(b"HTTP/1.1 200 OK\r\n\r\nthe first half") or reset(request.sock) or "close"
    t.check((reply := api.called_by("web").get()).error or reply.status == 503, "a reset in an answer without a length", reply)


@scenario
def expose_checks(t):
    "Expose.Checks: the agent's HTTP check passes through a port of the proxy, which serves no other path and no other machine."
    agent = t.agent(advertise_addr="10.77.0.254")  # from which all connections come
    side = Backend("health", ("127.0.0.1", 7001))
    api = agent.service("api", proxy={"Expose": {"Checks": True}}, Check={"CheckID": "alive", "HTTP": "http://127.0.0.1:7001/alive", "Interval": "1s"})
    t.until(lambda: side.seen("/alive")[-1].headers.get("x-request-id"), "a check arrives through the proxy")
    t.until(lambda: agent.api("GET", "/v1/agent/checks")["alive"]["Status"], "it passes", "passing")
    port = Target((api.ip, agent.api("GET", "/v1/agent/checks")["alive"]["ExposedPort"]))
    t.equal([port.who("/alive"), port.who("/"), port.but(source="10.77.9.9").who("/alive")], ["health", 404, 0], "its path, another one, and another client")
    says(t, api, "takes a connection from 10.77.9.9")
