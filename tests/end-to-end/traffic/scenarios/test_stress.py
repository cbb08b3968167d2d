"""Random, self-checking traffic looks for races in the proxies. See ../stress/README.md."""

import asyncio
import os

import pytest

from harness.files import write_file
from traffic.stress.deployment import Deployment
from traffic.stress.scenario import SCENARIOS, Run

SEED = int(os.environ.get("PRAETOR_SEED") or 1)
SECONDS = int(os.environ.get("PRAETOR_STRESS_SECONDS") or 20)
SHORT_SECONDS = 5


@pytest.mark.parametrize("name", ["sidecars-tcp", "sidecars-http-storm", "sidecars-grpc"])
def test_stress_briefly(mesh, name):
    stress(mesh, SCENARIOS[name], SHORT_SECONDS, uses_guard=True)


@pytest.mark.full(reason="the scenarios take about 20 minutes together")
@pytest.mark.timeout(SECONDS + 240)
@pytest.mark.parametrize("guard", ["guard", "plain"])
@pytest.mark.parametrize("name", SCENARIOS)
def test_stress(mesh, name, guard):
    stress(mesh, SCENARIOS[name], SECONDS, uses_guard=guard == "guard")


def stress(mesh, scenario, seconds, uses_guard):
    run = Run(scenario, Deployment(mesh, scenario.path, scenario.protocol, uses_guard), SEED, seconds)
    asyncio.run(run.execute())

    print(", ".join(f"{count} {what}" for what, count in run.counts.items()))
    details = [f"== {name}: {symptom}\n{it}\n" for (name, symptom), cases in run.violations.items() for it in cases]
    write_file("violations.log", "\n".join(details))
    violations = [f"{len(cases)} x {name}: {symptom}" for (name, symptom), cases in run.violations.items()]
    assert not violations, "the traffic keeps all invariants"
    assert run.counts["had to succeed"] > 0, "the scenario has checked some exchanges"
