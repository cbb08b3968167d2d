"""What the cases about the cluster share: groups of servers, client agents, and a network of their own to cut ports in."""

import threading

from field import *

# The timeouts of Raft and of the LAN pool stay: with shorter ones a busy machine has elections and failures of its own.
SHORT = {
    "gossip_wan": {"probe_interval": "1s", "probe_timeout": "500ms", "gossip_interval": "200ms", "suspicion_mult": 4},
    "performance": {"leave_drain_time": "1s"},
}


def server(which, expect=3, join=0, dc="dc1", config=None, **more):
    role = ("-server", "-bootstrap-expect", str(expect)) if expect else ("-server",)
    return Agent(
        "-datacenter",
        dc,
        "-retry-join",
        address(join),
        "-retry-interval",
        "1s",
        which=which,
        role=role,
        config={**SHORT, **(config or {})},
        **{"wait": False, **more},
    )


def client(which, join=0, dc="dc1", config=None, **more):
    return Agent(
        "-datacenter",
        dc,
        "-retry-join",
        address(join),
        "-retry-interval",
        "1s",
        which=which,
        role=(),
        config={**SHORT, **(config or {})},
        **more,
    )


def group(count=3, first=0, **more):
    servers = [server(first + n, count, first, **more) for n in range(count)]
    if not until(lambda: all(it.ready() for it in servers) and len(voters(servers[0])) == count):
        sys.exit("no group:\n" + servers[0].output()[-3000:])
    return servers


def ask(agent, path):
    """The JSON of an answer with status 200, else None."""
    try:
        got = agent.get(path)
        return got.json if got.status == 200 else None
    except (OSError, http.client.HTTPException):
        return None


def peers(agent):
    return (ask(agent, "/v1/operator/raft/configuration?stale") or {"Servers": []})["Servers"]


def voters(agent):
    return sorted(it["Address"].rsplit(":", 1)[0] for it in peers(agent) if it["Voter"])


def leader(servers):
    def find():
        return next(
            (it for it in servers if it.process.poll() is None and ask(it, "/v1/status/leader") == it.host + ":8300"),
            None,
        )

    return until(find)


def transfer_leader(servers, to):
    """Makes a server the leader."""

    def leads():
        to.request("POST", f"/v1/operator/raft/transfer-leader?id={open(f'{to.data}/node-id').read().strip()}")
        return leader(servers) is to

    return until(leads)


def members(agent, query=""):
    return {it["Name"]: it["Status"] for it in ask(agent, "/v1/agent/members" + query) or []}


def background(work):
    """Starts work; the returned function waits for its result, or its exception."""
    result = []

    def run():
        try:
            result.append(work())
        except Exception as fault:
            result.append(fault)

    thread = threading.Thread(target=run, daemon=True)
    thread.start()
    return lambda: (thread.join(), result[0])[1]


def own_network():
    """Runs the case again in its own network and mount namespaces, where cut() and own_file() work."""
    if not os.environ.get("FIELD_NETWORK"):
        os.execvpe("unshare", ["unshare", "-rnm", sys.executable, *sys.argv], {**os.environ, "FIELD_NETWORK": "1"})
    # The table of the local addresses must come after the rules of cut().
    for command in ("link set lo up", "rule add pref 100 lookup local", "rule del pref 0"):
        ip(command)


def own_file(path, text):
    """Replaces a file of the host, such as /etc/hosts, for this case only."""
    assert os.environ.get("FIELD_NETWORK"), "call own_network() first"
    subprocess.run(["mount", "--bind", write(temp() + "/file", text), path], check=True)


def cut(selector):
    """Drops the packets that a selector of `ip rule` matches."""
    ip(f"rule add pref 10 {selector} blackhole")


def heal():
    """Ends all cuts."""
    ip("rule flush pref 10")


def isolate(agent):
    """Cuts an agent off from the other agents. The case itself sends from 127.0.0.1, and still reaches it."""
    others = f"{SUBNET}.0/24"
    ip(f"rule add pref 5 from {agent.host} to {agent.host} lookup local")
    cut(f"from {agent.host} to {others}")
    cut(f"from {others} to {agent.host}")


def writes(agent, key="probe", timeout=3):
    """Whether a write is acknowledged in time."""
    try:
        return agent.put(f"/v1/kv/{key}", "x", timeout=timeout).status == 200
    except (OSError, http.client.HTTPException):
        return False


def connections(agent):
    """The lines of `ss` for the connections that an agent has opened to the port of servers."""
    return subprocess.run(
        ["ss", "-Htn", "state", "established", f"src {agent.host} and dport = :8300"], capture_output=True, text=True
    ).stdout.splitlines()


def ip(command):
    subprocess.run(["ip", *command.split()], check=True)
