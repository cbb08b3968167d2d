"""The fixtures of the accidents, and the summary of their outcomes. docs/testing.md describes these tests."""

import pytest

from accidents.lab import Lab
from accidents.outcomes import measure_outcomes

# The longest accident takes about three minutes on an idle host.
TIMEOUT_SECONDS = 600


@pytest.fixture
def lab():
    return Lab()


@pytest.fixture
def assert_recovery(lab, record_property):
    """A function that ends a test. It requires every outcome, except for those that it gets as `may_fail`."""

    def measure_and_assert(may_fail=()):
        __tracebackhide__ = True
        failed, seconds = measure_outcomes(lab)
        names = ", ".join(sorted(it.name for it in failed)) or "none"
        record_property("outcomes", f"measured for {seconds:.0f} s, failed outcomes: {names}")
        if missing := sorted(it.value for it in failed - set(may_fail)):
            pytest.fail("\n".join(["These outcomes do not hold after the accident:", *missing]))

    return measure_and_assert


def pytest_itemcollected(item):
    item.add_marker(pytest.mark.timeout(TIMEOUT_SECONDS))


def pytest_terminal_summary(terminalreporter):
    """Each test has its own process, so its outcomes arrive as a property of its report."""
    reports = terminalreporter.getreports("passed") + terminalreporter.getreports("failed")
    lines = [
        f"{report.head_line}: {value}"
        for report in reports
        for name, value in report.user_properties
        if report.when == "call" and name == "outcomes"
    ]
    if lines:
        terminalreporter.section("Outcomes of the accidents")
        terminalreporter.write_line("\n".join(sorted(lines)))
