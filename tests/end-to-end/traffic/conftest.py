"""The fixture `mesh`, and the checks that follow every scenario."""

import ctypes
import os
import signal

import pytest

from harness.files import get_binary
from traffic.mesh import Mesh

PR_SET_PDEATHSIG = 1


@pytest.fixture
def mesh(sandbox):
    # Linux shares the processors equally among sessions (see "autogroup" in sched(7)). In a common session, a scenario
    # that floods its proxy slows down the other scenarios.
    os.setsid()
    # Ctrl+C does not reach the new session, so the scenario must stop when pytest exits.
    ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGTERM)
    with Mesh(get_binary(), os.environ.get("PRAETOR_TRAFFIC_AGENT"), os.environ.get("PRAETOR_TRAFFIC_ENVOY")) as mesh:
        yield mesh


@pytest.hookimpl(wrapper=True)
def pytest_pyfunc_call(pyfuncitem):
    """These checks are not in the fixture's teardown, where pytest has already counted the test as passed."""
    result = yield
    mesh = pyfuncitem.funcargs["mesh"]
    mesh.assert_running()
    if mesh.excused_failures:
        pytest.xfail("; ".join(mesh.excused_failures))
    return result
