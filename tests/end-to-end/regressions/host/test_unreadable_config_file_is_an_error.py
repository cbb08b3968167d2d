"""Bug: an agent skipped a config file that it could not examine, and then ran without ACLs."""

import os

import pytest

from harness.acl import ROOT, AclAgent, build_acl_config
from harness.files import write_file
from harness.waiting import wait_for_value

# Without its capabilities, root obeys file modes as the agent's own user does.
UNPRIVILEGED = ("setpriv", "--bounding-set=-all", "--inh-caps=-all")


@pytest.mark.parametrize(
    "damage",
    [
        pytest.param(lambda: os.rename("opt/shared", "opt/unmounted"), id="missing-target"),
        pytest.param(lambda: os.chmod("opt/shared", 0o640), id="closed-target-directory"),
        pytest.param(lambda: os.chmod("opt/conf", 0o640), id="closed-config-directory"),
    ],
)
def test_unreadable_config_file_is_an_error(damage):
    write_file("opt/shared/acl.json", build_acl_config())
    os.chmod(write_file("opt/conf/consul.env", ""), 0)
    os.symlink("missing", "opt/conf/notes.txt")
    os.symlink("../shared/acl.json", "opt/conf/acl.json")
    os.symlink("opt/conf", "consul.d")
    agent = AclAgent("-config-dir", os.path.abspath("consul.d"), launcher=UNPRIVILEGED)
    assert agent.get("/v1/kv/secret").status == 403, "the agent reads the ACL settings through both links"

    damage()

    response = agent.put("/v1/agent/reload", headers=ROOT)
    assert response.status == 500 and "acl.json" in response.text, "a reload fails, and names the file"
    assert agent.get("/v1/kv/secret").status == 403, "the agent keeps its configuration"
    agent.kill()
    agent.start(wait=False)
    wait_for_value(agent.popen.poll, 1, "the agent does not start without the file")


def test_validate_reports_a_broken_link(agent):
    os.symlink("missing.json", f"{agent.config_dir}/acl.json")
    result = agent.run_cli("validate", agent.config_dir)
    assert result.returncode == 1 and "acl.json: no such file or directory" in result.err
