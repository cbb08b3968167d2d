"""The features that send HTTP requests, for tests of the rules that all of them follow.

`CLIENTS[name](url, env)` starts a process with the environment variables `env`, makes the feature request the URL, and
returns the Process. The request may arrive later, and may be repeated. Most features append their own path to the URL.
For https, set SSL_CERT_FILE. A feature that does not use the system's CAs gets that file as its CA.
Each agent has its own host, so a test can start several features. External checks may reach only ADDRESS,
which the test must add to an interface.

These features cannot be rows, because a test cannot give them a URL:

- Watches, `init` and `demo` call only their own agent, with the client of the row "cli". The demo also calls its own shop.
- The Vault CA provider's cloud logins call fixed metadata addresses, with the client of the row "vault-ca".
- gRPC checks, xDS and mesh traffic have only an address. The table of TLS clients shows that they use no proxy.
"""

import base64
import contextlib
import itertools
import shutil
import socket
import ssl
import threading
import time
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

from harness.acl import AclAgent, build_acl_config
from harness.agents import Agent
from harness.files import encode, get_binary, make_directory, write_file
from harness.mesh import register_sidecar, write_config_entry
from harness.pki import CA_EXTENSIONS, issue_certificate, run_openssl
from harness.processes import Process
from harness.waiting import run_in_background
from harness.web import serve_http

ADDRESS = "192.0.2.1"
JWT = ".".join(base64.urlsafe_b64encode(encode(it)).decode().rstrip("=") for it in ({"alg": "RS256"}, {}, "signature"))
AWS_KEYS = {"AWS_ACCESS_KEY_ID": "key", "AWS_SECRET_ACCESS_KEY": "secret"}
TRACEPARENT = f"00-{'ab' * 16}-{'cd' * 8}-01"

_hosts = itertools.count(100)


def start_agent(env, kind=Agent, wait=True, role=("-dev",), **config):
    return kind(host=next(_hosts), role=role, config=config, env=env, wait=wait)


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
    agent.get("/v1/kv/key", headers={"traceparent": TRACEPARENT})
    return agent


def start_s3(url, env):
    flags = ("-aws-s3-endpoint", url, "-aws-s3-force-path-style")
    return start_command({**AWS_KEYS, **env}, "snapshot", "list", *flags, "s3://backups/dc1")


def serve_locally(respond):
    """Starts a server that a feature needs before it requests the URL, and returns the server's host and port."""
    return f"127.0.0.1:{serve_http(respond, ('127.0.0.1', 0)).server_address[1]}"


def start_oidc_token_request(url, env):
    """The server exchanges the code of a browser login for a token."""
    endpoints = dict.fromkeys(("authorization_endpoint", "token_endpoint"), url)
    key = {"kty": "RSA", "e": "AQAB", "n": base64.urlsafe_b64encode(b"\xff" * 384).decode()}
    endpoints["jwks_uri"] = "http://" + serve_locally(lambda _: (200, {"keys": [key]}))
    issuer = "http://" + serve_locally(lambda _: (200, {"issuer": issuer, **endpoints}))
    agent = start_agent(env, AclAgent, **build_acl_config())
    config = {"OIDCDiscoveryURL": issuer, "OIDCClientID": "a", "OIDCClientSecret": "b", "AllowedRedirectURIs": [issuer]}
    agent.manage("PUT", "/v1/acl/auth-method", {"Name": "method", "Type": "oidc", "Config": config})
    page = agent.manage("POST", "/v1/acl/oidc/auth-url", {"AuthMethod": "method", "RedirectURI": issuer})["AuthURL"]
    callback = {"AuthMethod": "method", "State": parse_qs(urlsplit(page).query)["state"][0], "Code": "code"}
    run_in_background(lambda: agent.request("POST", "/v1/acl/oidc/callback", callback))
    return agent


def start_aws_login(url, env, *flags):
    login = ("login", "-method=method", "-token-sink-file=token", "-aws-auto-bearer-token")
    return start_command(env, *login, f"-aws-sts-endpoint={url}", *flags)


def start_aws_auth_method(url, env):
    agent = start_agent(env, AclAgent, **build_acl_config())
    config = {"BoundIAMPrincipalARNs": ["arn:aws:iam::123456789012:role/web"], "STSEndpoint": url}
    agent.manage("PUT", "/v1/acl/auth-method", {"Name": "method", "Type": "aws-iam", "Config": config})
    start_aws_login(url, AWS_KEYS, f"-http-addr={agent.address}:8500")
    return agent


def start_aws_web_identity(url, env):
    role = {"AWS_ROLE_ARN": "arn:aws:iam::123456789012:role/web", "AWS_WEB_IDENTITY_TOKEN_FILE": write_file("jwt", JWT)}
    return start_aws_login(url, {**role, **env})


def start_azure_join(url, env):
    entry = "provider=azure subscription_id=a tag_name=role tag_value=server"
    return start_agent({"IDENTITY_ENDPOINT": url, "IDENTITY_HEADER": "secret", **env}, retry_join=[entry])


def start_google_join(url, env):
    account = {"token_uri": url, "client_email": "a@b.test", "private_key": run_openssl("genrsa", "2048")}
    path = write_file(f"{make_directory()}/account.json", account)
    return start_agent(env, retry_join=[f"provider=gce tag_value=server credentials_file={path}"])


def start_docker_check(url, env):
    check = {"name": "docker", "docker_container_id": "web", "args": ["true"], "interval": "1s"}
    return start_agent({"DOCKER_HOST": url, **env}, enable_local_script_checks=True, check=check)


def start_registrator(env, *flags):
    """Unless `env` says otherwise, the registrator gets an engine with one container, and a working agent."""
    container = {
        "Id": "ab" * 32,
        "Name": "/web",
        "State": {"Running": True},
        "Config": {"Image": "web"},
        "NetworkSettings": {"Ports": {"80/tcp": [{"HostIp": "0.0.0.0", "HostPort": "8080"}]}},
    }

    def respond(request):
        if request.path == "/events":
            request.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
            threading.Event().wait()
        return 200, {"/info": {"Name": "engine"}, "/containers/json": [container]}.get(request.path, container)

    agent = env.get("CONSUL_HTTP_ADDR") or f"{start_agent({}).address}:8500"
    env = {"DOCKER_HOST": f"tcp://{serve_locally(respond)}", "CONSUL_HTTP_ADDR": agent, **env}
    return start_command(env, "registrator", *flags, "consul://")


def start_registrator_for_engine(url, env):
    if url.startswith("https"):
        directory = make_directory()
        issue_certificate(f"{directory}/cert", "client", "extendedKeyUsage=clientAuth")
        shutil.copy(f"{directory}/cert.key", f"{directory}/key.pem")
        shutil.copy(env["SSL_CERT_FILE"], f"{directory}/ca.pem")
        env = {"DOCKER_TLS_VERIFY": "1", "DOCKER_CERT_PATH": directory, **env}
    return start_registrator({"DOCKER_HOST": "tcp://" + url.split("://")[1], **env})


def start_called_proxy(agent, env, proxy_id):
    """Starts the built-in proxy, and keeps sending requests for the service "api" to its port 21000."""
    leaf = agent.manage("GET", "/v1/agent/connect/ca/leaf/web")
    name = "api.default.dc1.internal." + agent.manage("GET", "/v1/connect/ca/roots")["TrustDomain"]
    tls = ssl._create_unverified_context(certfile=write_file("web.pem", leaf["CertPEM"] + leaf["PrivateKeyPEM"]))
    request = f"GET / HTTP/1.1\r\nHost: api\r\nAuthorization: Bearer {JWT}\r\ntraceparent: {TRACEPARENT}\r\n\r\n"

    def call():
        while True:
            # The proxy may not listen yet, and it closes the connection if it rejects its upstream.
            with contextlib.suppress(OSError), tls.wrap_socket(socket.socket(), server_hostname=name) as stream:
                stream.connect((agent.address, 21000))
                stream.sendall(request.encode())
                stream.recv(1)
            time.sleep(0.5)

    run_in_background(call)
    addresses = {"CONSUL_HTTP_ADDR": f"{agent.address}:8500", "CONSUL_GRPC_ADDR": f"{agent.address}:8502"}
    return start_command({**addresses, **env}, "connect", "proxy", "-proxy-id", proxy_id)


def start_sidecar(env, jwks_url=None):
    agent = start_agent({})
    write_config_entry(agent, "proxy-defaults", "global", Config={"protocol": "http", "bind_address": agent.address})
    if jwks_url:
        write_config_entry(agent, "jwt-provider", "login", JSONWebKeySet={"Remote": {"URI": jwks_url}})
        sources = [{"Name": "web", "Action": "allow"}]
        write_config_entry(agent, "service-intentions", "api", Sources=sources, JWT={"Providers": [{"Name": "login"}]})
    return start_called_proxy(agent, env, register_sidecar(agent, "api"))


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
    "oidc-token": start_oidc_token_request,
    "aws-auth-method": start_aws_auth_method,
    "aws-login": lambda url, env: start_aws_login(url, {**AWS_KEYS, **env}, "-aws-include-entity"),
    "aws-web-identity": start_aws_web_identity,
    "aws-metadata": lambda url, env: start_aws_login("", {"AWS_EC2_METADATA_SERVICE_ENDPOINT": url, **env}),
    "azure-join": start_azure_join,
    "google-join": start_google_join,
    "docker-check": start_docker_check,
    "registrator-docker": start_registrator_for_engine,
    "registrator-consul": lambda url, env: start_registrator({"CONSUL_HTTP_ADDR": url, **env}),
    "registrator-tags": lambda url, env: start_registrator(env, "-tags", f'{{{{ httpGet "{url}" }}}}'),
    "envoy-admin": lambda url, env: start_command(env, "troubleshoot", "upstreams", f"-envoy-admin-endpoint={url}"),
    "proxy-jwks": lambda url, env: start_sidecar(env, jwks_url=url),
    "proxy-traces": lambda url, env: start_sidecar({"OTEL_EXPORTER_OTLP_TRACES_ENDPOINT": url, **env}),
}
# A Docker check has no settings for TLS, and the metadata service of AWS must have an http URL.
HTTPS_CLIENTS = {name: start for name, start in CLIENTS.items() if name not in ("docker-check", "aws-metadata")}
