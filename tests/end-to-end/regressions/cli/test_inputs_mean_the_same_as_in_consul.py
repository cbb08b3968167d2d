"""Flags and files whose meaning was compared with Consul 1.16.4."""

import subprocess
from pathlib import Path

import pytest

from harness.agents import Agent
from harness.files import write_file
from harness.mesh import write_config_entry
from harness.pki import CA_EXTENSIONS, issue_certificate, run_openssl
from harness.waiting import run_in_background, wait_until


def test_empty_flags_and_prefixes(acl_agent):
    acl_agent.run_root_cli("kv", "import", "-token=", "-prefix=staging", '[{"key": "app/"}, {"key": "/app//port"}]')
    assert acl_agent.manage("GET", "/v1/kv/?keys") == ["staging/app/", "staging/app/port"], "the prefix is a directory"
    acl_agent.run_cli("tls", "ca", "create")
    result = acl_agent.run_cli("tls", "cert", "create", "-client", "-additional-dnsname=", "-additional-ipaddress= ")
    assert result.returncode == 0, "empty names and addresses are skipped"


def test_empty_flags_keep_the_settings_of_an_auth_method(acl_agent):
    issue_certificate("issuer", "issuer", CA_EXTENSIONS)
    config = {"JWTValidationPubKeys": [run_openssl("pkey", "-in", "issuer.key", "-pubout")]}
    kept = {"MaxTokenTTL": "1h0m0s", "TokenLocality": "global", "Description": "Builds", "DisplayName": "CI"}
    acl_agent.manage("PUT", "/v1/acl/auth-method", {"Name": "ci", "Type": "jwt", "Config": config, **kept})
    empty = ["-max-token-ttl=0", "-token-locality=", "-description=", "-display-name="]
    result = acl_agent.run_root_cli("acl", "auth-method", "update", "-name=ci", *empty)
    assert result.returncode == 0 and kept.items() <= acl_agent.manage("GET", "/v1/acl/auth-method/ci").items()


@pytest.mark.parametrize("variable", ["CONNECT_PROXY_ID", "CONNECT_SIDECAR_FOR"])
def test_proxy_variable_overrides_the_service_flag(agent, variable):
    result = agent.run_cli("connect", "proxy", "-datacenter=dc1", "-service=web", env={variable: "absent"})
    assert "absent" in result.err, "the command looks for the proxy that the variable names"


def test_merged_inputs_lose_nothing():
    agent = Agent("-node-meta=env:canary", config={"node_meta": {"env": "production", "os": "linux"}})
    meta = agent.get("/v1/agent/self").json["Meta"]
    assert (meta["env"], meta["os"]) == ("canary", "linux"), "the flag overrides one pair of the file"

    text = 'Kind = "service-resolver", Name = "web", Subsets "v1" {}, Subsets "v2" {}'
    assert agent.run_cli("config", "write", "-", input=text).returncode == 0, "repeated blocks are accepted"
    assert list(agent.get("/v1/config/service-resolver/web").json["Subsets"]) == ["v1", "v2"], "both blocks are stored"

    text = """Kind = "service-intentions", Name = "web"
        Sources { Name = "guest", Action = "deny" }
        sources { Name = "*", Action = "allow" }"""
    assert 'invalid config key "sources"' in agent.run_cli("config", "write", "-", input=text).err


def test_unusual_inputs():
    headers = {"X-Extra:": "a", "X-Lines": "a\nb"}
    config = {"service": {"name": "web", "kind": "typical"}, "http_config": {"response_headers": headers}}
    agent = Agent(config={**config, "recursors": [":53", " 127.0.0.1 127.0.0.54"]})
    response = agent.get("/v1/agent/service/web")
    assert "Kind" not in response.json and response.headers["X-Lines"] == "a b"
    assert agent.request("POST", "/v1/peering/token?partition=foo", {"PeerName": "p"}).status == 400
    write_config_entry(agent, "proxy-defaults", "global")
    for line, code in {
        "config read -kind proxy-defaults -name .": 1,
        "config list -kind proxy-defaults/global": 1,
        "services register -datacenter=dc1 -name=db": 0,
        "services deregister -datacenter=dc1 -id=db": 0,
        "snapshot save -append-filename=dc,version backup.snap": 0,
        "tls ca create -days=0": 0,
        "services export -name=web -consumer-partitions=a": 0,
        "lock -monitor-retry=-5 job true": 1,
        "debug -since=1s -output=": 1,
    }.items():
        assert agent.run_cli(*line.split()).returncode == code, line
    assert list(Path().glob("backup-1*-dc1.snap")), "the version comes first"
    subprocess.run(["openssl", "x509", "-in", "consul-agent-ca.pem", "-checkend", str(364 * 86400)], check=True)


@pytest.mark.full(reason="exec waits for the silent node")
def test_remote_command_outlives_its_session():
    agent = Agent(config={"disable_remote_exec": False})
    job = "until [ -e go ]; do echo waiting; sleep 0.1; done; touch ended"
    running = run_in_background(lambda: agent.run_cli("exec", "-wait=4s", job))
    # The third report shows that the command has had time to read the acknowledgement.
    wait_until(lambda: "/out/00002" in agent.get("/v1/kv/_rexec?keys").text, "the agent reports the job's output")
    agent.manage("PUT", "/v1/session/destroy/" + agent.get("/v1/session/list").json[0]["ID"])
    assert running.result().returncode != 0, "exec reports no success for an unfinished job"
    write_file("go", "")
    wait_until(Path("ended").exists, "the job runs to its end")
