"""Every config key gets empty, zero, negative and huge values. Either `validate` names the key, or the agents serve.

The keys come from docs/reference/config.md, which is generated from their declarations. CI sets all keys at once.
"""

import json
import re

import pytest

from harness.agents import Agent
from harness.files import REPOSITORY, write_file
from harness.pki import CA_EXTENSIONS, HTTPS_PORT, build_tls_files, issue_certificate, try_tls_request
from harness.waiting import wait_until

VALUES = {
    "empty": {"string": "", "list of strings": [""], "map of strings": {"": ""}},
    "zero": {"int": 0, "uint": 0, "float": 0, "duration": "0s"},
    "negative": {"int": -1, "float": -1, "duration": "-1s"},
    "huge": {"int": 2**31 - 1, "uint": 2**62, "float": 1e300, "duration": "2000000h"},
}
# These values mean that the agent serves nothing that the test could ask for.
DISABLING = {(f"ports.{it}", kind) for it in ("http", "https", "dns") for kind in ("zero", "negative")}
DISABLING |= {
    ("limits.rpc_rate", "zero"),
    ("bootstrap_expect", "huge"),
    ("http_config.block_endpoints", "empty"),
    ("domain", "empty"),
    ("client_addr", "empty"),
}
# The errors for these keys and blocks describe the key instead of quoting its path. Most of the texts are Consul's.
DESCRIPTIONS = {
    "acl.default_policy": "default ACL policy",
    "acl.down_policy": "down ACL policy",
    "backups.": "backups: ",
    "http_config.allow_write_http_from": "invalid CIDR address",
    "journal.": "journal: ",
    "log_level": "log level",
    "ports.expose_": "expose_min_port must be less than expose_max_port",
    "ports.proxy_": "proxy_min_port must be less than proxy_max_port",
    "ports.sidecar_": "sidecar_min_port must be less than sidecar_max_port",
    "protocol": "Protocol version",
}


def read_settings(kind):
    page = (REPOSITORY / "docs/reference/config.md").read_text().split("## Health check definition")[0]
    rows = re.findall(r"^\| `([\w.]+)` \| ([\w ]+) \|(?!.*The former name)", page, re.MULTILINE)
    return {key: VALUES[kind][it] for key, it in rows if it in VALUES[kind] and (key, kind) not in DISABLING}


def nest(settings):
    config = {}
    for key, value in settings.items():
        *blocks, name = key.split(".")
        block = config
        for it in blocks:
            block = block.setdefault(it, {})
        block[name] = value
    return config


def remove_rejected(agent, settings):
    """Returns the settings that `validate` accepts."""
    base = write_file("base.json", {"data_dir": "data", "bind_addr": "127.0.0.1", "server": True})
    while settings:
        result = agent.run_cli("validate", base, write_file("keys.json", nest(settings)))
        if result.returncode == 0:
            break
        errors = result.err.partition("Config validation failed")[2]
        named = [key for key in settings if re.search(rf"(?<![\w.]){re.escape(key)}\b", errors)]
        named += [
            key for key in settings for it, words in DESCRIPTIONS.items() if key.startswith(it) and words in errors
        ]
        assert result.returncode == 1 and named, f"the error names a key: {result.err}"
        settings = {key: value for key, value in settings.items() if key not in named}
    return settings


def check_settings(settings):
    server = Agent(start=False)
    if not (settings := remove_rejected(server, settings)):
        return
    print(json.dumps(settings))
    issue_certificate("root", "root", CA_EXTENSIONS)
    issue_certificate("own", "own", "subjectAltName=DNS:localhost", "root")
    client = Agent(f"-retry-join={server.address}", role=(), host=1, start=False)
    for agent in (server, client):
        agent.configure(nest(settings))
        agent.configure({"ports": {"https": HTTPS_PORT}, "tls": {"https": build_tls_files("own")}}, name="tls")
    # A failing join makes the server wait for its retry intervals.
    server.configure({"retry_join": ["127.0.0.1:1"], "retry_join_wan": ["127.0.0.1:1"]}, name="join")
    for agent in (server, client):
        agent.start()
        agent.manage("PUT", "/v1/agent/service/register", {"Name": "web", "Check": {"TTL": "1h"}})
        agent.manage("PUT", "/v1/agent/check/pass/service:web?note=fine")
        wait_until(lambda agent=agent: agent.resolve("web.service.consul"), "DNS has the service")
        agent.manage("GET", "/v1/health/service/web?index=1")
        agent.manage("GET", "/v1/catalog/services?cached")
        agent.manage("PUT", "/v1/kv/empty")
        assert try_tls_request(agent, HTTPS_PORT), "HTTPS works"
        agent.manage("PUT", "/v1/agent/reload")
    for agent in (server, client):
        agent.assert_running()
        assert "Exception" not in agent.read_log(), "the log has no stack trace"


@pytest.mark.parametrize("kind", VALUES)
def test_all_keys_at_once(kind):
    check_settings(read_settings(kind))


@pytest.mark.full(reason="each value starts two agents")
@pytest.mark.parametrize(("kind", "key"), [(kind, key) for kind in VALUES for key in read_settings(kind)])
def test_one_key(kind, key):
    check_settings({key: read_settings(kind)[key]})
