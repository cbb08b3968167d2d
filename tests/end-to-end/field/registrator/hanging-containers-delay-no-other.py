"""The engine never answers the inspections of three containers. Expected: the registrator waits for them once and together, and then follows
the others without asking for those three in each round. The engine is simulated.
"""

# full: it waits for the timeout of an inspection.
import queue

from peers import *

events, hanging, asked = queue.Queue(), [digit * 64 for digit in "123"], []


def answer(request):
    if request.path == "/events":
        request.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
        while True:
            request.wfile.write(json.dumps(events.get()).encode() + b"\n")
    if request.path in ("/info", "/containers/json"):
        return 200, {"Name": "engine"} if request.path == "/info" else [{"Id": it} for it in [*hanging, "a" * 64]]
    found = request.path.split("/")[2]
    if found in hanging:
        asked.append(found)
        request.rfile.read()
        return None
    return 200, {
        "Id": found,
        "Name": f"/c{found[0]}",
        "State": {"Running": True},
        "Config": {"Image": found[0]},
        "NetworkSettings": {"Ports": {"80/tcp": [{"HostIp": "0.0.0.0", "HostPort": "8081"}]}},
    }


def has(*names):
    return until(lambda: sorted(it["Service"] for it in agent.get("/v1/agent/services").json.values()) == list(names))


web(answer, (address(1), 2375))
agent = Agent(role=["-dev"])
registrator = subprocess.Popen(
    [BINARY, "registrator", f"consul://{agent.host}:8500"],
    env={**os.environ, "DOCKER_HOST": f"tcp://{address(1)}:2375"},
)
atexit.register(registrator.kill)
check(has("a"), "the container that answers is registered")
events.put({"Type": "container", "Action": "start", "Actor": {"ID": "b" * 64}})
check(has("a", "b"), "and one that starts")
check(sorted(asked) == hanging, "the others were asked for once", asked)
done()
