"""A firewall blocks a sidecar from other nodes, so all checks pass and all calls fail. Later a config entry closes its listeners.
Expected: `status` and `troubleshoot call` report the failing calls with the proxy's error, and writing the config entry warns."""

# full: five agents and two proxies, which report their traffic every five seconds
import http.server

from mesh import run_proxy
from verdicts import *

own_network()
(server, *_), (front, back) = healthy_cluster(clients=2)


class Application(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_):
        pass


def call():
    try:
        connection = http.client.HTTPConnection("127.0.0.1", 9000, timeout=10)
        connection.request("GET", "/")
        return connection.getresponse().status == 204
    except (OSError, http.client.HTTPException):
        return False


def keep_calling():
    while True:
        call()
        time.sleep(0.2)


def write_extension(name, arguments):
    entry = {"Kind": "service-defaults", "Name": "api", "EnvoyExtensions": [{"Name": name, "Arguments": arguments}]}
    return server.cli("config", "write", "-", input=json.dumps(entry))


background(http.server.ThreadingHTTPServer(("127.0.0.1", 8080), Application).serve_forever)
for agent, name, upstreams in ((back, "api", []), (front, "web", [{"DestinationName": "api", "LocalBindPort": 9000}])):
    token = service_token(server, name)
    sidecar = {
        "Address": agent.host,
        "Proxy": {"Upstreams": upstreams, "Config": {"bind_address": agent.host}},
        "Checks": [{"Name": "listens", "TTL": "1h", "Status": "passing"}],
    }
    registration = {"Name": name, "Port": 8080, "Connect": {"SidecarService": sidecar}}
    check(
        until(
            lambda: (
                agent.put("/v1/agent/service/register", registration, headers={"X-Consul-Token": token}).status == 200
            )
        ),
        f"{name} is registered",
    )
    run_proxy(agent, "-sidecar-for", name, "-token", token)
server.cli("intention", "create", "web", "api")
check(until(call), "web reaches api", front.output()[-1500:])
background(keep_calling)
diagnosis = lambda: server.cli("troubleshoot", "call", "web", "api")
check(
    until(lambda: "The observed calls succeed" in diagnosis().out, 0.5),
    "the diagnosis has the observed calls",
    diagnosis().out,
)
green(server, "while the calls succeed")
check(
    sum(server.manage("GET", "/v1/praetor/summary")["ServiceCounts"].values()) == 3,
    "sidecars are not counted as services",
)

cut(f"to {back.host} ipproto tcp dport 21000")
error = rf"cannot connect to service api at {back.host}:21000"
reports(
    server,
    3,
    rf"web -> api: Most of the observed calls fail.*{error}",
    "status reports the calls with the proxy's error",
)
check((got := diagnosis()).returncode == 3 and re.search(error, got.out), "so does troubleshoot call", got.out)
check(
    "21000" not in json.dumps(got := findings(server, header(server.token(READ_ALL)))) and got,
    "the error needs agent:read",
    got,
)
heal()
green(server, "without the firewall")

got = write_extension(
    "builtin/lua", {"ProxyType": "connect-proxy", "Listener": "inbound", "Script": "function envoy_on_request(r) end"}
)
check(
    got.returncode == 0 and re.search(r"WARNING: .*builtin/lua\. 1 running proxy will close its listeners", got.err),
    "writing Lua warns",
    got.err,
)
server.manage("PUT", "/v1/config", {"Kind": "proxy-defaults", "Name": "global", "Config": {"protocol": "http"}})
reports(server, 3, r"\ACRITICAL  A proxy of api rejects its configuration", "status has the cause first")
check("rejects its configuration" in diagnosis().out.split("\n")[0], "so has troubleshoot call", diagnosis().out)
server.cli("config", "delete", "-kind", "service-defaults", "-name", "api")
green(server, "without the extension")
done()
