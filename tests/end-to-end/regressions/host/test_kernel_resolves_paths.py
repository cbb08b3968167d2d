"""Bugs: Praetor removed `link/..` from paths as text, and treated a file that it could not examine as absent."""

import os
from pathlib import Path

import pytest

from harness.agents import Agent
from harness.files import write_file
from harness.waiting import wait_for_value

# Without its capabilities, root obeys file modes as the agent's own user does.
UNPRIVILEGED = ("setpriv", "--bounding-set=-all", "--inh-caps=-all")


def make_link():
    """Makes `link/..` mean the directory `real`."""
    os.makedirs("real/child")
    os.symlink("real/child", "link")


def test_commands_read_and_write_beside_the_target_of_a_link(agent):
    make_link()
    write_file("value", "wrong")
    write_file("real/value", "right")
    write_file("real/token", "secret")
    write_file("real/services/web.json", {"service": {"name": "web"}})
    write_file("real/source", '{{ key "k" }} {{ file "link/../value" }}')
    write_file("real/templates/a.json", {"template": [{"source": "link/../source", "destination": "link/../new/out"}]})

    for command in (
        "kv put -token-file link/../token k @link/../value",
        "services register link/../services",
        "snapshot save link/../backup",
        "snapshot inspect link/../backup",
        "template -once -config link/../templates",
    ):
        result = agent.run_cli(*command.split())
        assert result.returncode == 0, f"{command} succeeds: {result.err}"

    assert Path("real/new/out").read_text() == "right right"
    assert Path("real/backup").exists()
    assert "no such file or directory" in agent.run_cli("kv", "put", "k", "@missing/../value").err


def test_agent_uses_the_same_files_as_consul():
    make_link()
    agent = Agent(
        "-pid-file=link/../pid",
        "-log-file=link/../own.log",
        "-hcl",
        'ca_path="link/../ca"',
        data_dir="link/../state",
        start=False,
    )
    agent.run_cli("tls", "ca", "create")
    os.renames("consul-agent-ca.pem", "real/ca/root.pem")

    agent.start()

    assert Path("real/pid").exists()
    assert Path("state/node-id").exists() and Path("own.log").exists(), "Consul shortens these two paths as text"


def test_config_file_may_be_a_link_with_another_extension_or_a_pipe():
    agent = Agent(start=False)
    write_file("target.hcl", "unknown_key = 1")
    for name in "link", "link.json":
        os.mkdir(f"{name}.d")
        os.symlink("../target.hcl", f"{name}.d/{name}")
        assert "invalid config key unknown_key" in agent.run_cli("validate", f"{name}.d").err

    os.remove("target.hcl")
    assert "no such file" in agent.run_cli("validate", "link.d").err, "a link to a missing config file is an error"
    result = agent.run_cli("validate", "-config-format=hcl", "/dev/stdin", input="unknown_key = 1")
    assert "invalid config key unknown_key" in result.err


def test_agent_does_not_start_without_services_that_it_cannot_examine():
    agent = Agent(launcher=UNPRIVILEGED, data_dir="state")
    agent.put("/v1/agent/service/register", {"Name": "web"}).require_ok()
    agent.kill()
    os.chmod("state/services", 0o600)

    agent.start(wait=False)

    wait_for_value(agent.popen.poll, 1, "the agent exits with an error")
    assert "state/services" in agent.read_log()


@pytest.mark.parametrize("listener", ["http", "grpc"])
@pytest.mark.parametrize("path", ["closed/socket", "long" * 30], ids=["closed", "long"])
def test_unusable_socket_path_is_an_error_and_no_crash(listener, path):
    os.mkdir("closed", 0)
    config = {"addresses": {listener: f"unix://{path}"}, "ports": {"grpc": 8502}}
    agent = Agent(config=config, launcher=UNPRIVILEGED, wait=False)

    wait_for_value(agent.popen.poll, 1, "the agent exits with an error")
    assert f"listen unix {path}" in agent.read_log()
