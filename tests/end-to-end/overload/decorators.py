"""Decorators for the tests that are coroutines."""

import asyncio
import functools
import os

from overload.agents import started_agents


def in_event_loop(test):
    @functools.wraps(test)
    def run():
        asyncio.run(test())

    return run


def scenario(test):
    """Runs a test on two processors, which the agents share with the load. No agent may have exited at its end."""

    @functools.wraps(test)
    def run():
        os.sched_setaffinity(0, sorted(os.sched_getaffinity(0))[:2])
        try:
            asyncio.run(test())
        finally:
            for agent in started_agents:
                agent.assert_running()

    return run
