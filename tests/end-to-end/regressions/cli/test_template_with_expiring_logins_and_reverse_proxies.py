"""The renderer kept an expired Vault token, and took a reverse proxy's status 404 for an empty KV store."""

import json
import pathlib

import pytest

from harness.files import get_binary, make_directory, write_file
from harness.processes import Process
from harness.waiting import wait_until
from harness.web import serve_http


def start_renderer(settings, contents):
    directory = make_directory()
    template = f'template {{ contents = "{contents}", destination = "{directory}/out" }}'
    config = write_file(f"{directory}/config.hcl", f"{settings}\n{template}")
    return Process("renderer", [get_binary(), "template", "-config", config]).start(), pathlib.Path(directory, "out")


def test_kubernetes_login_is_repeated_without_renewal():
    logins, paths = [], []

    def respond(request):
        paths.append(request.path)
        if request.path == "/v1/auth/kubernetes/login":
            logins.append(f"token-{len(logins)}")
            return 200, json.dumps({"auth": {"client_token": logins[-1], "lease_duration": 2, "renewable": True}})
        if request.path == "/v1/kv/app":
            return 200, json.dumps({"lease_duration": 1, "data": {"reader": request.headers["X-Vault-Token"]}})
        return 404, "{}"

    serve_http(respond, ("127.0.0.1", 8200))
    renderer, output = start_renderer(
        """vault {
            address = "http://127.0.0.1:8200"
            renew_token = false
            k8s_auth_role_name = "app"
            k8s_service_account_token = "jwt"
        }""",
        "{{ with secret `kv/app` }}{{ .Data.reader }}{{ end }}",
    )

    wait_until(
        lambda: output.exists() and output.read_text() != "token-0",
        "the secret is read with a new token",
        show=renderer.read_log,
    )
    assert "/v1/auth/token/renew-self" not in paths


@pytest.mark.parametrize("call", ["tree `app`", "keyOrDefault `app` `[]`"])
def test_status_404_without_an_index_is_retried(call):
    headers = []
    serve_http(lambda _: (404, "", *headers), ("127.0.0.1", 8500))
    renderer, output = start_renderer(
        'consul { address = "127.0.0.1:8500", retry { attempts = 0, max_backoff = "250ms" } }', f"{{{{ {call} }}}}"
    )

    wait_until(lambda: output.exists() or "no X-Consul-Index" in renderer.read_log(), "the first response is handled")
    assert not output.exists(), "nothing is rendered from the response of a reverse proxy"

    headers.append(("X-Consul-Index", 1))
    wait_until(lambda: output.exists() and output.read_text() == "[]", "an agent's status 404 is an empty result")
