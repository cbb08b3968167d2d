"""https://github.com/hashicorp/consul/issues/9788 , https://github.com/hashicorp/consul/issues/1843 , https://github.com/hashicorp/consul/issues/1162
The machine that holds a lock or a place in a semaphore is cut off from the servers, or its agent hangs. Expected: its command has ended before the
next holder's begins; an election alone ends nothing.
"""

# full: it needs routing rules in a network namespace, and waits for lock delays.
from cluster import *

own_network()
servers = group()
far, other, hung = client(3), client(4), client(5)
folder, commands = temp(), []
atexit.register(lambda: [os.killpg(it.pid, signal.SIGKILL) for it in commands if it.poll() is None])


def hold(agent, name, *flags):
    loop = f"while date +%s.%N >>{folder}/{name}; do sleep 0.2; done"
    commands.append(
        subprocess.Popen(
            [BINARY, "lock", f"-http-addr={agent.host}:8500", *flags, loop],
            stderr=subprocess.DEVNULL,
            start_new_session=True,
        )
    )
    return commands[-1]


def times(name):
    return [float(it) for it in open(f"{folder}/{name}")] if os.path.exists(f"{folder}/{name}") else []


LOCKS = {"lock": (far, "one"), "semaphore": (far, "-n=2", "two"), "hung": (hung, "three")}
holders = [hold(agent, name, *flags) for name, (agent, *flags) in LOCKS.items()]
hold(other, "second-place", "-n=2", "two")
until(lambda: all(times(name) for name in [*LOCKS, "second-place"]))
head = leader(servers)
head.stop(signal.SIGKILL)
head.start()
check(until(lambda: writes(far)) and all(it.poll() is None for it in commands), "1162: the holders outlast an election")

for name, (_, *flags) in LOCKS.items():
    hold(other, "next-" + name, *flags)
isolate(far)
hung.process.send_signal(signal.SIGSTOP)
until(lambda: all(it.poll() is not None for it in holders))
until(lambda: all(times("next-" + name) for name in LOCKS))
for name in LOCKS:
    last, following = times(name)[-1], times("next-" + name)[:1]
    check(
        following and last < following[0],
        f"9788, 1843: {name}: the first command ends before the next begins",
        (last, following),
    )
done()
