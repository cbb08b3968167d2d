"""Reports about the commands that `lock` and `watch` run."""

from field import *

a = Agent()

# https://github.com/hashicorp/consul/issues/1063
got = a.cli("lock", "arguments", "echo", "child", "-v", "--version")
check(
    (got.returncode, got.out) == (0, "child -v --version\n"), "1063: flags after the command belong to the command", got
)

# https://github.com/hashicorp/consul/issues/947
got = [
    a.cli("lock", "ignored", "exit 7").returncode,
    a.cli("lock", "-child-exit-code", "reported", "exit 7").returncode,
]
check(got == [0, 2], "947: only -child-exit-code reports that the command failed", got)

# https://github.com/hashicorp/consul/issues/2999
got = a.cli("lock", "-shell=false", "direct", "printf", "[%s]", "two words", "$HOME")
check(got.out == "[two words][$HOME]", "2999: without a shell the arguments arrive unchanged", got)
got = a.cli("watch", "-type=nodes", "cat >/dev/null; exit 2")
check(got.returncode == 1 and "exit status 2" in got.err, "2999: watch ends with an error when its handler fails", got)

# https://github.com/hashicorp/consul/issues/800
holder = a.put("/v1/session/create").json["ID"]
LOCK_FLAGS = 0x2DDCCBC058A50C18
a.put(f"/v1/kv/held/.lock?acquire={holder}&flags={LOCK_FLAGS}")
waiter = subprocess.Popen(
    [BINARY, "lock", f"-http-addr={a.host}:8500", "held", "echo started"],
    stdout=subprocess.PIPE,
    stderr=subprocess.STDOUT,
    text=True,
)
atexit.register(waiter.kill)
check(
    until(lambda: any(session["ID"] != holder for session in a.get("/v1/session/list").json)),
    "800: the waiting command has a session",
)
waiter.terminate()
got = waiter.communicate(timeout=WAIT_MAX)[0]
check(
    waiter.returncode == 1 and "started" not in got,
    "800: a signal during the wait does not start the command",
    (waiter.returncode, got),
)

# https://github.com/hashicorp/consul/issues/17642
for name, tag, state in (
    ("wanted", "scaled", "critical"),
    ("healthy", "scaled", "passing"),
    ("other", "fixed", "critical"),
):
    a.put(
        "/v1/catalog/register",
        {
            "Node": "one",
            "Address": "10.0.0.1",
            "Service": {"Service": name, "Tags": [tag]},
            "Check": {"Name": name, "ServiceID": name, "Status": state},
        },
    )
got = a.cli("watch", "-type=checks", "-state=critical", "-filter=scaled in ServiceTags")
check(
    [entry["Name"] for entry in json.loads(got.out)] == ["wanted"],
    "17642: a watch selects checks by state and tag together",
    got,
)
done()
