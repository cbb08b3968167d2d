"""Reports about the commands that `lock` and `watch` run."""

import json
import subprocess

from harness.files import get_binary
from harness.waiting import WAIT_SECONDS, wait_until

LOCK_FLAGS = 0x2DDCCBC058A50C18


def test_commands_of_lock_and_watch(agent):
    # https://github.com/hashicorp/consul/issues/1063
    got = agent.run_cli("lock", "arguments", "echo", "child", "-v", "--version")
    assert (got.returncode, got.out) == (0, "child -v --version\n"), (
        "#1063: flags after the command belong to the command"
    )

    # https://github.com/hashicorp/consul/issues/947
    got = [
        agent.run_cli("lock", "ignored", "exit 7").returncode,
        agent.run_cli("lock", "-child-exit-code", "reported", "exit 7").returncode,
    ]
    assert got == [0, 2], "#947: only -child-exit-code reports that the command failed"

    # https://github.com/hashicorp/consul/issues/2999
    got = agent.run_cli("lock", "-shell=false", "direct", "printf", "[%s]", "two words", "$HOME")
    assert got.out == "[two words][$HOME]", "#2999: without a shell the arguments arrive unchanged"
    got = agent.run_cli("watch", "-type=nodes", "cat >/dev/null; exit 2")
    assert got.returncode == 1 and "exit status 2" in got.err, "#2999: watch exits with an error when its handler fails"

    # https://github.com/hashicorp/consul/issues/800
    holder = agent.put("/v1/session/create").json["ID"]
    agent.put(f"/v1/kv/held/.lock?acquire={holder}&flags={LOCK_FLAGS}")
    waiter = subprocess.Popen(
        [get_binary(), "lock", f"-http-addr={agent.address}:8500", "held", "echo started"],
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    wait_until(
        lambda: any(session["ID"] != holder for session in agent.get("/v1/session/list").json),
        "#800: the waiting command has a session",
    )
    waiter.terminate()
    got = waiter.communicate(timeout=WAIT_SECONDS)[0]
    assert waiter.returncode == 1 and "started" not in got, (
        f"#800: a signal during the wait does not start the command: {got}"
    )

    # https://github.com/hashicorp/consul/issues/17642
    for name, tag, state in (
        ("wanted", "scaled", "critical"),
        ("healthy", "scaled", "passing"),
        ("other", "fixed", "critical"),
    ):
        agent.put(
            "/v1/catalog/register",
            {
                "Node": "one",
                "Address": "10.0.0.1",
                "Service": {"Service": name, "Tags": [tag]},
                "Check": {"Name": name, "ServiceID": name, "Status": state},
            },
        )
    got = agent.run_cli("watch", "-type=checks", "-state=critical", "-filter=scaled in ServiceTags")
    assert [entry["Name"] for entry in json.loads(got.out)] == ["wanted"], (
        f"#17642: a watch selects checks by state and tag together: {got}"
    )
