"""Scripts for log rotation send SIGUSR1 or SIGUSR2. Like every Go program, Consul survives them, and its agent
prints its metrics at SIGUSR1.

https://developer.hashicorp.com/consul/docs/agent/telemetry
"""

import re
import signal
import subprocess

from harness.files import get_binary, make_directory, write_file
from harness.waiting import wait_until

HARMLESS = [signal.Signals["SIG" + name] for name in "USR2 PIPE ALRM XCPU XFSZ VTALRM PROF IO PWR RTMAX USR1".split()]
GAUGE = r"\[[\d :-]+ \+0000 UTC\]\[G\] 'consul\.\S*runtime\.alloc_bytes': \d+\.000\n"


def test_harmless_signals_terminate_nothing(agent):
    for number in HARMLESS:
        agent.popen.send_signal(number)
    wait_until(
        lambda: agent.is_ready() and re.search(GAUGE, agent.read_log()), "the agent survives and prints its metrics"
    )

    # The child prints the signals that it ignores, and waits until the test creates a file.
    finish = make_directory() + "/finish"
    child = f"grep SigIgn /proc/self/status; until [ -e {finish} ]; do sleep 0.1; done; echo finished"
    lock = subprocess.Popen(
        ["nohup", get_binary(), "lock", f"-http-addr={agent.address}:8500", "job", child],
        stdout=subprocess.PIPE,
        text=True,
    )
    ignored = int(lock.stdout.readline().split()[1], 16)
    assert not [it for it in HARMLESS if ignored >> (it - 1) & 1], (
        f"the child of a command inherits no ignored signal: {hex(ignored)}"
    )
    for number in [*HARMLESS, signal.SIGHUP]:
        lock.send_signal(number)
    assert agent.get("/v1/kv/job/.lock").json[0].get("Session"), "the command still holds its lock"
    write_file(finish, "")
    assert lock.stdout.read() == "finished\n" and lock.wait() == 0, (
        f"the command survives these signals, and SIGHUP under nohup: {lock.poll()}"
    )
