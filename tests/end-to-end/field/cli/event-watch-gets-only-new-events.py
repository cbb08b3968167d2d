"""https://github.com/hashicorp/consul/issues/3742 , https://github.com/hashicorp/consul/issues/479 , https://github.com/hashicorp/consul/issues/571 (open)
Handlers of event watches got old events again, and missed some. Expected: the known ones at the start, then each new event once, none left out, however fast they come.
"""

from field import *
import subprocess

log = temp() + "/events"
a = Agent()
fire = lambda name, payload: a.put(f"/v1/event/fire/{name}", payload)
fire("deploy", "before")
until(lambda: a.get("/v1/event/list?name=deploy").json)
watch = subprocess.Popen(
    [BINARY, "watch", f"-http-addr={a.host}:8500", "-type=event", "-name=deploy", f"tee -a {log}"],
    stdout=subprocess.DEVNULL,
)
runs = lambda: (
    [[e["Payload"] for e in json.loads(line)] for line in open(log) if line.endswith("\n")]
    if os.path.exists(log)
    else []
)
check(until(lambda: len(runs()) == 1) and len(runs()[0]) == 1, "the known event at the start", runs())
for i in range(40):
    fire("deploy", str(i))
    fire("other", "x")
check(until(lambda: sum(map(len, runs())) >= 41), "all events arrive", runs())
payloads = [p for run in runs() for p in run]
check(len(payloads) == len(set(payloads)) == 41, "each once", runs())
watch.terminate()
watch.wait(WAIT_MAX)
done()
