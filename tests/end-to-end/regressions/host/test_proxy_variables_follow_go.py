"""Bug: ACL tokens and KV values went to a proxy that the operator had excluded, and webhooks shared their cookies."""

import base64

from harness.agents import Agent
from harness.hosts import run_ip
from harness.waiting import wait_until
from harness.web import serve_http

PROXY = {"HTTP_PROXY": "http://ada:secret@127.0.0.1:3128", "NO_PROXY": "10.0.0.0/8"}
ROUTES = {"127.0.0.1": "direct", "10.1.2.3": "direct", "192.0.2.1": "proxy"}


def start_receivers():
    """Starts a proxy that needs a password, and a server on port 81. Returns their requests as (route, headers)."""
    requests = []

    def respond_as_proxy(request):
        if request.headers["Proxy-Authorization"] != "Basic " + base64.b64encode(b"ada:secret").decode():
            return 407, "", ("Proxy-Authenticate", 'Basic realm="proxy"')
        requests.append(("proxy", request.headers))
        return 200, "true"

    def respond_directly(request):
        requests.append(("direct", request.headers))
        return 200, "true", ("Set-Cookie", "session=1")

    run_ip("address add 10.1.2.3/32 dev lo", "address add 192.0.2.1/32 dev lo")
    serve_http(respond_as_proxy, ("127.0.0.1", 3128))
    serve_http(respond_directly, ("0.0.0.0", 81))
    return requests


def list_routes(requests):
    return {(headers["Host"].split(":")[0], route) for route, headers in requests}


def test_commands_bypass_the_proxy_for_excluded_hosts():
    requests = start_receivers()
    for host in ROUTES:
        Agent(start=False).run_cli("kv", "put", f"-http-addr={host}:81", "key", env=PROXY)
    assert list_routes(requests) == ROUTES.items()


def test_webhooks_bypass_the_proxy_for_excluded_hosts_and_send_no_cookies():
    requests = start_receivers()
    watch = {"type": "services", "handler_type": "http"}
    watches = [{**watch, "http_handler_config": {"path": f"http://{host}:81/"}} for host in ROUTES]
    agent = Agent(config={"watches": watches}, env=PROXY)
    wait_until(lambda: len(list_routes(requests)) == len(ROUTES), "each webhook is called")
    assert list_routes(requests) == ROUTES.items()

    requests.clear()
    agent.manage("PUT", "/v1/agent/service/register", {"Name": "web"})
    wait_until(lambda: len(list_routes(requests)) == len(ROUTES), "each webhook is called again")
    assert not any("Cookie" in headers for _, headers in requests), "the agent keeps no cookies"
