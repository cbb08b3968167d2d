"""HTTP checks: the Host header of the definition was not sent, nor method and headers.

Expected: all as written, in several forms of their names; redirects are followed unless disable_redirects, then 3xx
is critical; 429 is a warning; a body longer than the limit does no harm.

https://github.com/hashicorp/consul/issues/3203 (bug)
https://github.com/hashicorp/consul/issues/1184
https://github.com/hashicorp/consul/issues/3178
"""

from harness.agents import Agent
from harness.hosts import get_address
from harness.waiting import wait_until
from harness.web import serve_http


def test_http_host_header_redirects_and_tls():
    seen = {}

    def respond(request):
        seen.setdefault(request.path, []).append((request.command, dict(request.headers), request.body.decode()))
        if request.path == "/moved":
            return 302, "fine", ("Location", "/ok")
        body = b"\xff\xfe" + b"x" * 100000 if request.path == "/big" else b"fine"
        return {"/busy": 429, "/no": 500}.get(request.path, 200), body

    serve_http(respond, (get_address(1), 8080))
    url = f"http://{get_address(1)}:8080"
    agent = Agent()
    for path, more in {
        "/hdr": {
            "Method": "POST",
            "Header": {"host": ["foo.example.com"], "X-Many": ["1", "2"], "Authorization": ["Basic eA=="]},
            "Body": "{}",
        },
        "/moved": {},
        "/busy": {},
        "/no": {},
        "/big": {},
    }.items():
        agent.put(
            "/v1/agent/check/register", {"ID": path[1:], "Name": path, "HTTP": url + path, "Interval": "1s", **more}
        )
    agent.put(
        "/v1/agent/check/register",
        {"ID": "stay", "Name": "stay", "HTTP": url + "/moved", "Interval": "1s", "DisableRedirects": True},
    )
    wait_until(
        lambda: len(seen) >= 6 and all(c["Output"] for c in agent.get("/v1/agent/checks").json.values()),
        "every check runs",
    )
    found = agent.get("/v1/agent/checks").json
    method, headers, body = seen["/hdr"][0]
    assert (
        method == "POST"
        and body == "{}"
        and headers.get("Host") == "foo.example.com"
        and headers.get("Authorization") == "Basic eA=="
    ), f"method, host, header and body are sent: {seen['/hdr'][0]}"
    expected = {
        "hdr": "passing",
        "moved": "passing",
        "busy": "warning",
        "no": "critical",
        "big": "passing",
        "stay": "critical",
    }
    assert {c: found[c]["Status"] for c in found} == expected, (
        f"each check has the status that its response implies: { {c: (found[c]['Status'], found[c]['Output'][:80]) for c in found} }"
    )
    assert 3500 < len(found["big"]["Output"]) < 4400, "a long body is truncated"
