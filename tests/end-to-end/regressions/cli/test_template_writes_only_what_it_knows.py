"""A missing permission or a restart of the agent emptied a rendered file, and a file kept a revoked secret.

https://github.com/hashicorp/consul/issues/16539
"""

import itertools
import json
import pathlib

import pytest

from harness.files import get_binary, make_directory, write_file
from harness.processes import Process
from harness.waiting import wait_until
from harness.web import serve_http

WEB = 'service "web" { policy = "read" }'
OTHERS = 'service "db" { policy = "read" } node "gone" { policy = "read" } key_prefix "app/mine/" { policy = "read" }'


def render_once(agent, call, rules):
    """Returns the file, which had the text "old" before, and the log. Without rules, no token is set."""
    directory = make_directory()
    source, output = write_file(f"{directory}/in", f"{{{{ len ({call}) }}}}"), write_file(f"{directory}/out", "old")
    token = agent.create_token(rules)["SecretID"] if rules else ""
    flags = ["-once", "-consul-retry=false", "-template", f"{source}:{output}"]
    result = agent.run_cli("template", *flags, env={"CONSUL_HTTP_TOKEN": token})
    return pathlib.Path(output).read_text(), result.err


def fill(agent):
    agent.manage("PUT", "/v1/catalog/register", {"Node": "a", "Address": "10.0.0.1", "Service": {"Service": "web"}})
    agent.manage("PUT", "/v1/kv/app/secret", "x")


def test_empty_result_is_an_error_only_without_any_permission(acl_agent):
    fill(acl_agent)

    text, log = render_once(acl_agent, "service `web`", rules="")
    assert text == "old" and "no ACL token is set" in log, log
    text, log = render_once(acl_agent, "tree `app/`", WEB)
    assert text == "old" and 'lacks key:read on any key that starts with "app/"' in log, log
    all_but_app = 'key_prefix "" { policy = "read" } key_prefix "app/" { policy = "deny" }'
    text, log = render_once(acl_agent, "ls `app`", all_but_app)
    assert text == "old" and 'any key that starts with "app/"' in log, log
    text, log = render_once(acl_agent, "tree `app/`", OTHERS)
    assert text == "0", f"a token that may read a part of the prefix gets an empty result: {log}"


@pytest.mark.full(reason="CI covers the rule with two kinds of query")
def test_each_query_knows_its_permission(acl_agent):
    fill(acl_agent)
    nodes = 'node_prefix "" { policy = "read" }'

    for call, rules, missing in (
        ("service `web`", WEB, "node:read on any node"),
        ("service `web`", OTHERS, 'service:read on "web"'),
        ("services", nodes, "service:read on any service"),
        ("nodes", WEB, "node:read on any node"),
        ("print (node `a`)", OTHERS, 'node:read on "a"'),
        ("service `web?peer=one`", WEB + nodes, "service:read on every service"),
        ("importedServices", WEB + nodes, "service:read on every service"),
    ):
        text, log = render_once(acl_agent, call, rules)
        assert text == "old" and f"lacks {missing}" in log, f"{call}: {log}"

    for call, rules in (
        ("service `db`", OTHERS),
        ("services", OTHERS),
        ("nodes", OTHERS),
        ("tree `app//mine/`", OTHERS),
        ("service `web?peer=one`", 'service "api" { policy = "write" }'),
    ):
        text, log = render_once(acl_agent, call, rules)
        assert text == "0", f"{call}: {log}"


def start_renderer(contents, **settings):
    """Returns the process, and a function that lists each text that the template has written."""
    directory = make_directory()
    output, seen = f"{directory}/out", pathlib.Path(write_file(f"{directory}/seen", ""))
    template = {"contents": f"[{contents}]\n", "destination": output, "command": f"cat {output} >> {seen}"}
    config = write_file(f"{directory}/config.json", {"template": [template], **settings})
    renderer = Process("renderer", [get_binary(), "template", "-config", config]).start()
    return renderer, lambda: seen.read_text().split()


@pytest.mark.parametrize(("call", "status"), [("node", 200), ("node `own`", 200), ("node `own`", 500)])
def test_own_node_keeps_its_result_while_the_agent_restarts(call, status):
    """With status 500, the template process sees a failed request instead of the missing node."""
    node = {"Node": "own", "Address": "10.0.0.1"}
    # The agent leaves, returns without its services, and then completes its first sync.
    states = [
        {"Node": node, "Services": {"db": {"Port": 1}}},
        "null",
        {"Node": node, "Services": {}},
        {"Node": node, "Services": {"db": {"Port": 2}}},
    ]
    requests = itertools.count()

    def respond(request):
        if request.path == "/v1/agent/self":
            return 200, {"Config": {"NodeName": "own"}}
        if request.path == "/v1/agent/services":
            return 200, {"db": {}}
        if request.path == "/v1/internal/acl/authorize":
            return 401, "ACL support disabled"
        index = min(next(requests), len(states) - 1)
        return status if index == 1 else 200, states[index], ("X-Consul-Index", index + 1)

    serve_http(respond, ("127.0.0.1", 8500))
    renderer, read_seen = start_renderer(
        f"{{{{ with {call} }}}}{{{{ range .Services }}}}{{{{ .Port }}}}{{{{ end }}}}{{{{ end }}}}",
        consul={"address": "127.0.0.1:8500"},
    )

    wait_until(lambda: "[2]" in read_seen(), "the state after the restart is rendered", show=renderer.read_log)
    assert "[]" not in read_seen()


def test_leased_secret_is_fetched_again_with_a_new_vault_token():
    reads = []

    def respond(request):
        token = request.headers["X-Vault-Token"]
        if request.path in ("/v1/database/app", "/v1/kv/app"):
            reads.append((request.path, token))
            lease = "database/app/1" if "database" in request.path else ""
            return 200, {"lease_id": lease, "lease_duration": 3600, "renewable": bool(lease), "data": {"by": token}}
        return 404, "{}"

    serve_http(respond, ("127.0.0.1", 8200))
    token_file = write_file(f"{make_directory()}/token", "first")
    renderer, read_seen = start_renderer(
        "{{ with secret `database/app` }}{{ .Data.by }}{{ end }},{{ with secret `kv/app` }}{{ .Data.by }}{{ end }}",
        vault={"address": "http://127.0.0.1:8200", "vault_agent_token_file": token_file},
    )
    wait_until(lambda: read_seen() == ["[first,first]"], "both secrets are rendered", show=renderer.read_log)

    write_file(token_file, "second")

    wait_until(lambda: "[second,first]" in read_seen(), "the leased secret is replaced", show=renderer.read_log)
    assert ("/v1/kv/app", "second") not in reads, "a secret without a lease is not fetched again"


@pytest.mark.full(reason="it waits for the lifetime of a Vault token")
def test_login_that_cannot_be_renewed_is_replaced_with_its_secrets():
    logins = itertools.count()

    def respond(request):
        if request.path == "/v1/auth/kubernetes/login":
            return 200, {"auth": {"client_token": f"token-{next(logins)}", "lease_duration": 3}}
        if request.path == "/v1/database/app":
            data = {"by": request.headers["X-Vault-Token"]}
            return 200, {"lease_id": "1", "lease_duration": 3600, "renewable": True, "data": data}
        return 400, json.dumps({"errors": ["batch tokens cannot be renewed"]})

    serve_http(respond, ("127.0.0.1", 8200))
    renderer, read_seen = start_renderer(
        "{{ with secret `database/app` }}{{ .Data.by }}{{ end }}",
        vault={"address": "http://127.0.0.1:8200", "k8s_auth_role_name": "app", "k8s_service_account_token": "jwt"},
    )

    wait_until(lambda: len(read_seen()) >= 2, "the secret follows the login", seconds=12, show=renderer.read_log)
