"""https://github.com/hashicorp/consul/issues/3565 , https://github.com/hashicorp/consul/issues/3597 , https://github.com/hashicorp/consul/issues/1332
Script checks ran over each other when one took longer than its interval, and what a timed-out script had started lived on. Expected: one at a time; after
the timeout the whole family is dead, the check critical, and its output says why.
"""

from field import *

folder = temp()
write(folder + "/slow.sh", f"echo start >> {folder}/log; sleep 2.5; echo end >> {folder}/log\n")
write(folder + "/hang.sh", "sleep 97531 & sh -c 'sleep 97532; true' & sleep 97534\n")
a = Agent(
    "-enable-local-script-checks",
    config={
        "checks": [
            {"id": "slow", "name": "slow", "args": ["sh", folder + "/slow.sh"], "interval": "1s", "timeout": "1h"},
            {
                "id": "hang",
                "name": "hang",
                "args": ["sh", folder + "/hang.sh"],
                "interval": "1s",
                "timeout": "2s",
                "status": "passing",
            },
        ]
    },
)
until(lambda: os.path.exists(folder + "/log") and len(open(folder + "/log").read().split()) >= 4)
until(lambda: a.get("/v1/agent/checks").json["hang"]["Status"] == "critical")
lines = open(folder + "/log").read().split()
check(len(lines) >= 4 and all(x != y for x, y in zip(lines, lines[1:])), "one run at a time", lines)
found = a.get("/v1/agent/checks").json["hang"]
check(
    found["Status"] == "critical" and "imed out" in found["Output"], "a timed-out check is critical and says so", found
)
a.put("/v1/agent/check/deregister/hang")


def command(process):
    try:
        return open(f"/proc/{process}/cmdline", "rb").read()
    except OSError:  # It has ended meanwhile.
        return b""


left = lambda: [p for p in os.listdir("/proc") if p.isdigit() and b"sleep\x009753" in command(p)]
check(until(lambda: not left()), "nothing that it started is left", left())
for p in left():
    os.kill(int(p), 9)
done()
