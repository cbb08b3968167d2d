"""The features that send HTTP requests, for tests of the rules that all of them follow.

`CLIENTS[name](url, env)` starts a process with the environment variables `env`, makes the feature request the URL, and
returns the Process. The request may arrive later, and may be repeated. Most features append their own path to the URL.
For https, set SSL_CERT_FILE. A feature that does not use the system's CAs gets that file as its CA.
Each agent has its own host, so a test can start several features. External checks may reach only ADDRESS,
which the test must add to an interface.
"""

import base64
import itertools
from pathlib import Path

from harness.acl import AclAgent, build_acl_config
from harness.agents import Agent
from harness.files import encode, get_binary, make_directory, write_file
from harness.pki import CA_EXTENSIONS, issue_certificate
from harness.processes import Process
from harness.waiting import run_in_background

ADDRESS = "192.0.2.1"
JWT = ".".join(base64.urlsafe_b64encode(encode(it)).decode().rstrip("=") for it in ({"alg": "RS256"}, {}, "signature"))
AWS_KEYS = {"AWS_ACCESS_KEY_ID": "key", "AWS_SECRET_ACCESS_KEY": "secret"}

_hosts = itertools.count(100)


def start_agent(env, kind=Agent, wait=True, **config):
    return kind(host=next(_hosts), role=("-dev",), config=config, env=env, wait=wait)


def start_command(env, *arguments):
    return Process(arguments[0], [get_binary(), *arguments], env=env).start()


def start_check(url, env, **settings):
    return start_agent(env, check={"name": "http", "http": url, "interval": "1s", **settings})


def start_external_check(url, env):
    agent = start_agent(env)
    result = agent.run_cli("settings", "external-checks", "-allow", f"{ADDRESS}/32")
    assert result.returncode == 0, f"external checks are enabled: {result}"
    node = {"Node": "external", "Address": ADDRESS, "NodeMeta": {"external-node": "true"}}
    check = {"Name": "http", "Definition": {"HTTP": url, "Interval": "1s"}}
    agent.manage("PUT", "/v1/catalog/register", {**node, "Check": check})
    return agent


def start_webhook(url, env, **settings):
    watch = {"type": "services", "handler_type": "http", "http_handler_config": {"path": url, **settings}}
    return start_agent(env, watches=[watch])


def start_template(env, text):
    source = write_file(f"{make_directory()}/template", text)
    return start_command(env, "template", "-once", "-template", f"{source}:{source}.out")


def start_vault_ca(url, env):
    settings = {"address": url, "token": "secret", "root_pki_path": "root", "intermediate_pki_path": "intermediate"}
    return start_agent(env, wait=False, connect={"ca_provider": "vault", "ca_config": settings})


def start_login(env, kind, **config):
    agent = start_agent(env, AclAgent, **build_acl_config())

    def log_in():
        method = {"Name": "method", "Type": kind, "Config": config}
        agent.put("/v1/acl/auth-method", method, headers=agent.management_headers)
        agent.request("POST", "/v1/acl/login", {"AuthMethod": "method", "BearerToken": JWT})

    run_in_background(log_in)
    return agent


def start_kubernetes_login(url, env):
    path = env.get("SSL_CERT_FILE")
    ca = Path(path).read_text() if path else issue_certificate("unused", "unused", CA_EXTENSIONS)
    return start_login(env, "kubernetes", Host=url, CACert=ca, ServiceAccountJWT=JWT)


def start_kubernetes_join(url, env):
    kubeconfig = {
        "current-context": "test",
        "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}],
        "clusters": [{"name": "test", "cluster": {"server": url}}],
        "users": [{"name": "test", "user": {"token": "secret"}}],
    }
    path = write_file(f"{make_directory()}/kubeconfig", kubeconfig)
    return start_agent(env, retry_join=[f"provider=k8s kubeconfig={path}"])


def start_aws_join(url, env):
    entry = f"provider=aws region=eu-west-1 tag_key=role tag_value=server endpoint={url.removeprefix('https://')}"
    return start_agent({**AWS_KEYS, **env}, retry_join=[entry])


def start_metrics_proxy(url, env):
    ui = {"enabled": True, "metrics_provider": "prometheus", "metrics_proxy": {"base_url": url}}
    agent = start_agent(env, ui_config=ui)
    run_in_background(lambda: agent.get("/v1/internal/ui/metrics-proxy/api/v1/query"))
    return agent


def start_metrics_export(url, env):
    """The first request comes only at the end of the export interval."""
    return start_agent({"OTEL_EXPORTER_OTLP_METRICS_ENDPOINT": url, **env})


def start_trace_export(url, env):
    agent = start_agent({"OTEL_EXPORTER_OTLP_TRACES_ENDPOINT": url, **env})
    agent.get("/v1/kv/key", headers={"traceparent": f"00-{'ab' * 16}-{'cd' * 8}-01"})
    return agent


def start_s3(url, env):
    flags = ("-aws-s3-endpoint", url, "-aws-s3-force-path-style")
    return start_command({**AWS_KEYS, **env}, "snapshot", "list", *flags, "s3://backups/dc1")


CLIENTS = {
    "check": start_check,
    "external-check": start_external_check,
    "webhook": start_webhook,
    "cli": lambda url, env: start_command({"CONSUL_HTTP_ADDR": url, **env}, "kv", "get", "key"),
    "template-consul": lambda url, env: start_template({"CONSUL_HTTP_ADDR": url, **env}, '{{ key "key" }}'),
    "template-vault": lambda url, env: start_template({"VAULT_ADDR": url, **env}, '{{ secret "kv/key" }}'),
    "template-nomad": lambda url, env: start_template({"NOMAD_ADDR": url, **env}, "{{ nomadServices }}"),
    "vault-ca": start_vault_ca,
    "jwks": lambda url, env: start_login(env, "jwt", JWKSURL=url),
    "oidc-discovery": lambda url, env: start_login(env, "jwt", OIDCDiscoveryURL=url),
    "kubernetes-login": start_kubernetes_login,
    "kubernetes-join": start_kubernetes_join,
    "aws-join": start_aws_join,
    "metrics-proxy": start_metrics_proxy,
    "metrics-export": start_metrics_export,
    "trace-export": start_trace_export,
    "s3": start_s3,
}
