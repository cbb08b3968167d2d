"""https://github.com/hashicorp/consul/pull/20802 , https://github.com/hashicorp/consul/issues/10853
A terminating gateway calls a site by its DNS name, with a wildcard certificate. The built-in proxies obey DisableAutoHostRewrite and CaseInsensitive.
"""

# full: it starts two built-in proxies
import http.server
import ssl

from mesh import *


class Site(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        body = f"{self.headers['Host']} {self.path}".encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


def seen_by_site(path):
    try:
        connection = http.client.HTTPConnection(agent.host, 9000, timeout=10)
        connection.request("GET", path, headers={"Host": "api"})
        return connection.getresponse().read().decode()
    except (OSError, http.client.HTTPException) as failure:
        return repr(failure)


files, KEY = temp(), "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2"
subprocess.run(
    f"openssl req -x509 {KEY} -subj /CN=root -keyout root.key -out root.pem && "
    f"openssl req -x509 {KEY} -subj /CN=site -CA root.pem -CAkey root.key -keyout site.key -out site.pem "
    "-addext 'subjectAltName=DNS:*.site.test' -addext basicConstraints=CA:FALSE",
    shell=True,
    cwd=files,
    check=True,
    capture_output=True,
)
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain(f"{files}/site.pem", f"{files}/site.key")
site = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Site)
site.socket = tls.wrap_socket(site.socket, server_side=True)
threading.Thread(target=site.serve_forever, daemon=True).start()

agent = Agent(config=GRPC_PORT)
LINK = {"Name": "site", "CAFile": f"{files}/root.pem", "SNI": "www.site.test"}
must(
    agent.put(
        "/v1/catalog/register",
        {"Node": "outside", "Address": "localhost", "Service": {"Service": "site", "Port": site.server_port}},
    )
)
entry(agent, "service-defaults", "site", Protocol="http")
entry(agent, "terminating-gateway", "exit", Services=[LINK])
must(
    agent.put(
        "/v1/agent/service/register",
        {"Kind": "terminating-gateway", "Name": "exit", "Address": agent.host, "Port": 8443},
    )
)
sidecar(
    agent,
    "web",
    [{"DestinationName": "site", "LocalBindAddress": agent.host}],
    proxy={"Config": {"bind_address": agent.host}},
)
run_proxy(agent, "-gateway", "terminating", "-proxy-id", "exit")
run_proxy(agent, "-sidecar-for", "web")
expect("the gateway rewrites the Host header", lambda: seen_by_site("/"), "localhost /")

entry(agent, "terminating-gateway", "exit", Services=[{**LINK, "DisableAutoHostRewrite": True}])
expect("DisableAutoHostRewrite keeps the client's Host header", lambda: seen_by_site("/"), "api /")

entry(
    agent,
    "service-router",
    "site",
    Routes=[
        {"Match": {"HTTP": {"PathPrefix": "/old/", "CaseInsensitive": True}}, "Destination": {"PrefixRewrite": "/new/"}}
    ],
)
expect("CaseInsensitive matches a path in upper case", lambda: seen_by_site("/OLD/a"), "api /new/a")
done()
