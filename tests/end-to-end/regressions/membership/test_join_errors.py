"""Joining with a wrong gossip key said "EOF"; `consul leave` ended with "EOF" and exit code 1 though it had left;
IPv6 addresses without brackets were not understood.

Expected: exit codes and words that a script and a person can use.

https://github.com/hashicorp/consul/issues/1013
https://github.com/hashicorp/consul/issues/3671
https://github.com/hashicorp/consul/issues/2880
"""

from harness.agents import Agent
from harness.hosts import get_address
from harness.waiting import wait_until


def test_join_errors():
    agent = Agent("-encrypt", "Y3bFNO1Fi4JK+BpTzxKvCA==")
    Agent("-encrypt", "pUqJrVyVRj5jsiYEkM/tFQ==", host=1)
    wrong = agent.run_cli("join", get_address(1))
    said = wrong.out + wrong.err
    assert wrong.returncode == 1 and said.count("EOF") == 0 and get_address(1) in said, (
        f"the error for a wrong key names the address, and is not EOF: {said}"
    )
    mapped = "::ffff:" + get_address(2)  # nobody is there
    dead = agent.run_cli("join", get_address(2), f"[{mapped}]", mapped)
    assert (
        dead.returncode == 1
        and "too many colons" not in dead.err + dead.out
        and "no such host" not in dead.err + dead.out
    ), "IPv6 addresses with and without brackets are tried"
    leave = agent.run_cli("leave")
    assert leave.returncode == 0 and leave.out.strip() == "Graceful leave complete", "leave says so and exits 0"
    wait_until(lambda: not agent.is_running(), "the agent exits after it has left")
    assert agent.popen.returncode == 0, "the agent exits with 0"
