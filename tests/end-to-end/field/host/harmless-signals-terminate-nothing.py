"""https://developer.hashicorp.com/consul/docs/agent/telemetry
Scripts for log rotation send SIGUSR1 or SIGUSR2. Like every Go program, Consul survives them, and its agent prints its metrics at SIGUSR1.
"""

from field import *

HARMLESS = [signal.Signals["SIG" + name] for name in "USR2 PIPE ALRM XCPU XFSZ VTALRM PROF IO PWR RTMAX USR1".split()]

agent = Agent()
for number in HARMLESS:
    agent.process.send_signal(number)
GAUGE = r"\[[\d :-]+ \+0000 UTC\]\[G\] 'consul\.\S*runtime\.alloc_bytes': \d+\.000\n"
check(
    until(lambda: agent.ready() and re.search(GAUGE, agent.output())),
    "the agent survives and prints its metrics",
    agent.output()[-500:],
)

# The child prints the signals that it ignores, and waits until the case creates a file.
finish = temp() + "/finish"
child = f"grep SigIgn /proc/self/status; until [ -e {finish} ]; do sleep 0.1; done; echo finished"
lock = subprocess.Popen(
    ["nohup", BINARY, "lock", f"-http-addr={agent.host}:8500", "job", child], stdout=subprocess.PIPE, text=True
)
atexit.register(lock.terminate)
ignored = int(lock.stdout.readline().split()[1], 16)
check(
    not [it for it in HARMLESS if ignored >> (it - 1) & 1],
    "the child of a command inherits no ignored signal",
    hex(ignored),
)
for number in [*HARMLESS, signal.SIGHUP]:
    lock.send_signal(number)
check(agent.get("/v1/kv/job/.lock").json[0].get("Session"), "the command still holds its lock")
write(finish, "")
check(
    lock.stdout.read() == "finished\n" and lock.wait() == 0,
    "the command survives these signals, and SIGHUP under nohup",
    lock.poll(),
)
done()
