"""Prints the table of the test for partial faults, which docs/testing.md describes."""

import pytest

# The set-up can take minutes on a busy host. The measurement takes 90 s, and one test then waits for up to 180 s.
TIMEOUT_SECONDS = 900

# Each cell of the table shows the worst of these operations.
COLUMNS = {
    "Requests": ("write", "read", "renew", "leaf", "write elsewhere"),
    "KV watch, deny intention": ("KV watch", "deny intention", "xDS"),
    "Health watch, DNS": ("health watch", "DNS"),
    "Requests from another datacenter": ("remote read", "remote write", "failover"),
    "Replication": ("token replication", "config replication"),
    "Locks": ("lock", "lock elsewhere"),
}


def pytest_itemcollected(item):
    item.add_marker(pytest.mark.timeout(TIMEOUT_SECONDS))


def pytest_terminal_summary(terminalreporter):
    """Each test has its own process, so its figures arrive as the property `row` of its report."""
    reports = terminalreporter.getreports("passed") + terminalreporter.getreports("failed")
    rows = dict(value for it in reports if it.when == "call" for name, value in it.user_properties if name == "row")
    if not rows:
        return

    terminalreporter.section("Successful attempts, for the worst operation of each column")
    lines = [["Fault", *COLUMNS], ["---"] * (1 + len(COLUMNS))]
    for name, percentages in sorted(rows.items()):
        worst = (min(percentages[it] for it in names if it in percentages) for names in COLUMNS.values())
        lines.append([name, *(f"{it}%" for it in worst)])
    for cells in lines:
        terminalreporter.write_line(f"| {' | '.join(cells)} |")
