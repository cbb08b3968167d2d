"""Each load of loads.py runs against a new cluster, while a probe with its own token and address uses the cluster."""

import multiprocessing
import time

import pytest

from harness.waiting import run_in_background, wait_until
from overload import loads
from overload.cluster import Cluster, Probe

RECOVERY_SECONDS = 30


@pytest.mark.parametrize("load", loads.LOADS.values(), ids=loads.LOADS)
def test_cluster_keeps_working(load, pytestconfig):
    cluster = Cluster(load.has_acls)
    steps = load.prepare(cluster)
    probe = Probe(cluster)
    terms = cluster.read_terms()
    accepted, rejected = multiprocessing.RawValue("l"), multiprocessing.RawValue("l")
    # The load has its own process, so that its threads do not delay the probe.
    attacker = multiprocessing.get_context("fork").Process(target=loads.run, args=(steps, accepted, rejected))
    attacker.start()
    try:
        probe.start()
        findings = watch(cluster, probe, pytestconfig.getoption("seconds"))
        assert attacker.is_alive(), "the load runs until the test stops it"
    finally:
        attacker.kill()
        probe.stop()
        print(f"probe {probe.get_success_rate():.1%}, slowest request {probe.slowest:.2f} s")

    for agent in cluster.agents:
        agent.assert_running()
    reasons = cluster.read_rejections()
    peak = max(it.read_memory_mib("VmHWM") for it in cluster.agents)
    print(f"peak RSS {peak:.0f} MiB, rejected by {', '.join(reasons) or 'nothing'}")
    load.clean(cluster)
    assert accepted.value + rejected.value > 0, "the load reaches the agents"
    assert reasons or not rejected.value, "a counter rises if the agents reject requests"
    assert not reasons or any(it in findings for it in reasons), f"the status names one of {reasons}: {findings}"
    wait_until(
        lambda: not cluster.read_findings() and probe.try_large_write(),
        "the status reports no overload, and the cluster accepts a large write",
        seconds=RECOVERY_SECONDS,
        pause=0.5,
        show=cluster.read_findings,
    )
    assert cluster.read_terms() == terms, "the load causes no election"
    assert not any("OutOfMemory" in it.read_log() for it in cluster.agents), "no allocation fails"
    cluster.restart()
    # A busy host can fail this assertion. It comes last, so that it hides no other failure.
    assert probe.get_success_rate() >= 0.99, f"99% of the probe's requests succeed in time: {probe.failures[:3]}"


def watch(cluster, probe, seconds):
    """Returns the findings of `status` during the load. Writes a deny intention after half of the time."""

    def deny_later():
        time.sleep(seconds / 2)
        probe.deny_intruder(seconds / 2)

    end = time.monotonic() + seconds
    denial = run_in_background(deny_later)
    findings = ""
    while time.monotonic() < end:
        time.sleep(5)
        findings += " ".join(cluster.read_findings())
    denial.result()
    return findings
