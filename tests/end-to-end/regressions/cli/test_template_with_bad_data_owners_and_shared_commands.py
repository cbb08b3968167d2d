"""Expected: `template` survives or explains bad data, keeps a file's owner, and runs a shared command once.

https://github.com/hashicorp/consul-template/issues/226 (`byKey` below a key that names other keys)
https://github.com/hashicorp/consul-template/issues/596 (`explode` of a key that is also a directory)
https://github.com/hashicorp/consul-template/issues/895 (`-exec` starts before the file exists)
https://github.com/hashicorp/consul-template/issues/921 (`executeTemplate` overflows the stack)
https://github.com/hashicorp/consul-template/issues/1009 (`-once` does not exit)
https://github.com/hashicorp/consul-template/issues/1061 (the owner of the destination is lost)
https://github.com/hashicorp/consul-template/issues/1289 (invalid JSON in a key stops the process)
https://github.com/hashicorp/consul-template/issues/1799 (with `wait`, a shared command runs for each template)
https://github.com/hashicorp/consul-template/issues/2030 (a shared command runs for each template)
"""

import contextlib
import os
from pathlib import Path

from harness.files import get_binary, write_file
from harness.processes import Process
from harness.waiting import wait_for_value, wait_until


def render_once(agent, *templates, flags=()):
    return agent.run_cli("template", "-once", "-config", write_file("once.json", {"template": templates}), *flags)


def read_if_present(name):
    return Path(name).read_text() if Path(name).exists() else None


def test_single_run(agent):
    for key, value in {"items": '["a"]', "a/x/1": "one", "a/y/2": "two", "both/b": "leaf", "both/b/c": "below"}.items():
        agent.put(f"/v1/kv/{key}", value)
    write_file("owned", "old")
    with contextlib.suppress(OSError):  # A user namespace has only one user.
        os.chown("owned", 1234, 1235)
    before = os.stat("owned")
    nested = "{{ range key `items` | parseJSON }}{{ range $k, $v := tree . | byKey }}{{ $k }}{{ end }}{{ end }}"

    got = render_once(
        agent,
        {"contents": nested, "destination": "nested"},
        {"contents": "<% 1 %>{{ 2 }}", "destination": "static", "left_delimiter": "<%", "right_delimiter": "%>"},
        {"contents": "new", "destination": "owned"},
        flags=("-exec", "cp nested seen"),
    )
    assert (got.returncode, read_if_present("static")) == (0, "1{{ 2 }}"), f"#1009: the command exits: {got}"
    assert read_if_present("nested") == "xy", "#226: the file has the results of the second round of queries"
    assert read_if_present("seen") == "xy", "#895: the child process starts after the file is complete"
    after = os.stat("owned")
    assert (after.st_uid, after.st_gid) == (before.st_uid, before.st_gid), "#1061: the owner stays"

    got = render_once(agent, {"contents": "{{ tree `both` | explode }}", "destination": "owned"})
    assert got.returncode > 0 and "b/c" in got.err, f"#596: the error names the key: {got}"
    got = render_once(agent, {"contents": "{{ executeTemplate `` }}", "destination": "owned"})
    assert got.returncode > 0 and "executeTemplate" in got.err, f"#921: the error names the function: {got}"
    assert read_if_present("owned") == "new", "a failed template leaves its file unchanged"


def test_changes(agent):
    agent.put("/v1/kv/json", '{"a": 1}')
    shared = {"command": "echo $(cat first second) >> runs", "error_fatal": False}
    templates = [
        {"contents": name + "{{ with key `json` | parseJSON }}{{ .a }}{{ end }}", "destination": name, **shared}
        for name in ("first", "second")
    ]
    config = write_file("config.json", {"template": templates, "wait": {"min": "100ms", "max": "1s"}})
    command = [get_binary(), "template", "-config", config, f"-consul-addr={agent.address}:{agent.http_port}"]
    renderer = Process("renderer", command).start()
    wait_for_value(lambda: read_if_present("runs"), "first1second1\n", "#2030: the command runs once for both files")

    agent.put("/v1/kv/json", '{"a": "')
    wait_until(lambda: "parseJSON" in renderer.read_log(), "#1289: the process logs the error")
    agent.put("/v1/kv/json", '{"a": 2}')
    wait_until(lambda: "first2second2" in read_if_present("runs"), "#1289: the process renders the corrected value")
    assert read_if_present("runs") == "first1second1\nfirst2second2\n", "#1799: the command runs once after the wait"
