"""The options and the memory limits of the acceptance test for overload, which docs/testing.md describes."""

import resource
from pathlib import Path

import pytest

from harness.files import get_binary
from overload import memory_limits

# The waits and loads of one test can add up to several minutes.
TIMEOUT_SECONDS = 900
LIMIT_DESCRIPTION = pytest.StashKey[str]()


def pytest_addoption(parser):
    parser.addoption("--seconds", type=int, default=60, help="how long each hostile load lasts (default: 60)")
    parser.addoption(
        "--limit",
        choices=["group", "heap"],
        help="limit memory with control groups, or only the heap (default: groups if the host allows them)",
    )


def pytest_configure(config):
    config.stash[LIMIT_DESCRIPTION] = choose_limit(config.getoption("limit"))
    config.add_cleanup(memory_limits.remove_groups)


def choose_limit(limit):
    """Returns the line that says how memory is limited."""
    if limit == "heap":
        return "Only the heap of each agent is limited."
    try:
        memory_limits.use_control_groups()
        return "Control groups limit the memory of the agents."
    except OSError as error:
        if limit == "group":
            raise pytest.UsageError(f"Control groups are not available: {error}") from error
        return f"Only the heap of each agent is limited, because control groups are not available: {error}"


def pytest_report_header(config):
    return config.stash[LIMIT_DESCRIPTION]


def pytest_itemcollected(item):
    item.add_marker(pytest.mark.timeout(TIMEOUT_SECONDS + item.config.getoption("seconds")))


def pytest_runtest_setup():
    _, files_max = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))
    # The first reader of a file pays for its page cache, and that must not be an agent.
    Path(get_binary()).read_bytes()


def pytest_runtest_logfinish():
    """Runs in the process of pytest, so it also cleans up after a test whose process has crashed."""
    memory_limits.remove_groups()
