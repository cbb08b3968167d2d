"""https://github.com/hashicorp/consul/issues/1013 , https://github.com/hashicorp/consul/issues/3671 , https://github.com/hashicorp/consul/issues/2880
Joining with a wrong gossip key said "EOF"; `consul leave` ended with "EOF" and exit code 1 though it had left; IPv6 addresses without brackets were not understood. Expected: exit
codes and words that a script and a person can use.
"""

from field import *

a = Agent("-encrypt", "Y3bFNO1Fi4JK+BpTzxKvCA==")
b = Agent("-encrypt", "pUqJrVyVRj5jsiYEkM/tFQ==", which=1)
wrong = a.cli("join", address(1))
said = wrong.out + wrong.err
check(
    wrong.returncode == 1 and said.count("EOF") == 0 and address(1) in said, "a wrong key is an error with words", said
)
mapped = "::ffff:" + address(2)  # nobody is there
dead = a.cli("join", address(2), f"[{mapped}]", mapped)
check(
    dead.returncode == 1 and "too many colons" not in dead.err + dead.out and "no such host" not in dead.err + dead.out,
    "IPv6 addresses with and without brackets are tried",
    dead.out + dead.err,
)
leave = a.cli("leave")
check(
    leave.returncode == 0 and leave.out.strip() == "Graceful leave complete",
    "leave says so and exits 0",
    (leave.returncode, leave.out, leave.err),
)
check(
    until(lambda: a.process.poll() is not None) is True and a.process.returncode == 0,
    "the agent has ended with 0",
    a.process.returncode,
)
done()
