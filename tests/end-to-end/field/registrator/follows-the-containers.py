"""https://github.com/gliderlabs/registrator/issues/325 , https://github.com/gliderlabs/registrator/issues/294
A container ends while the stream of events is broken, and its service stays for good. Expected: it is removed, although the engine fails to
inspect another container. The engine is simulated; tests/end-to-end/containers has a real one.
"""

import queue

from peers import *

running, events = {}, queue.Queue()


def start(name, digit, **labels):
    running[digit * 64] = {
        "Id": digit * 64,
        "Name": f"/{name}",
        "State": {"Running": True},
        "Config": {"Image": name, "Labels": labels},
        "NetworkSettings": {"Ports": {"80/tcp": [{"HostIp": "0.0.0.0", "HostPort": "8081"}]}},
    }
    return digit * 64


def answer(request):
    if request.path == "/events":
        request.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
        while event := events.get():
            request.wfile.write(json.dumps(event).encode() + b"\n")
        return None
    if request.path in ("/info", "/containers/json"):
        return 200, {"Name": "engine"} if request.path == "/info" else [{"Id": it} for it in ["f" * 64, *running]]
    found = request.path.split("/")[2]
    return (500, {}) if found == "f" * 64 else (200, running[found]) if found in running else (404, {})


def has(*names):
    return until(lambda: sorted(it["Service"] for it in agent.get("/v1/agent/services").json.values()) == list(names))


web(answer, (address(1), 2375))
agent = Agent(role=["-dev"])
agent.put("/v1/agent/service/register", {"Name": "other"})
first = start("first", "a")
link = os.path.join(temp(), "registrator")
os.symlink(BINARY, link)
log = os.path.join(temp(), "log")
registrator = subprocess.Popen(
    [link, f"consul://{agent.host}:8500", "-ip", "10.0.0.5"],
    stderr=open(log, "w"),
    env={**os.environ, "DOCKER_HOST": f"tcp://{address(1)}:2375"},
)
atexit.register(registrator.kill)
check(has("first", "other"), "a running container is registered")
events.put({"Type": "container", "Action": "start", "Actor": {"ID": start("second", "b", SERVICE_CHECK_TTL="0s")}})
check(has("first", "other", "second"), "and one that starts")
check(agent.get("/v1/catalog/service/first").json[0]["ServiceAddress"] == "10.0.0.5", "294: a flag may follow the URI")
del running[first]
events.put(None)
check(has("other", "second"), "325: the service of a container that ended unseen is removed")
check(
    until(lambda: "did not store the service or its check" in open(log).read()),
    "a check that the agent drops is reported",
)
registrator.terminate()
check(registrator.wait(WAIT_MAX) == 0 and has("other", "second"), "SIGTERM ends it, and the services stay")
registrator = subprocess.Popen(
    [link, "-resync", "1", f"consul://{agent.host}:8500"], env={**os.environ, "DOCKER_HOST": f"tcp://{address(1)}:2375"}
)
atexit.register(registrator.kill)
for name, digit in ("third", "c"), ("fourth", "d"):
    start(name, digit)
    check(
        until(lambda: agent.get(f"/v1/catalog/service/{name}").json),
        f"-resync finds the {name} container, which had no event",
    )
done()
