"""Steady calls through built-in proxies, and services behind a terminating gateway."""

import http.client
import time

from harness.agents import CONNECTION_ERRORS
from harness.mesh import start_proxy, write_config_entry
from harness.waiting import run_in_background, wait_until


def call(port, host="service.test", timeout=3, address="127.0.0.1"):
    """Sends one request on a new connection. Returns the status, or None if there is no complete response."""
    connection = http.client.HTTPConnection(address, port, timeout=timeout)
    try:
        connection.request("GET", "/", headers={"Host": host})
        response = connection.getresponse()
        response.read()
        return response.status
    except CONNECTION_ERRORS:
        return None
    finally:
        connection.close()


def keep_calling(port, pause=0.2, **options):
    """Starts a call after each pause, however long the earlier calls take."""

    def run():
        while True:
            run_in_background(lambda: call(port, **options))
            time.sleep(pause)

    run_in_background(run)


def start_gateway(agent, kind, name, port):
    registration = {"Kind": kind, "Name": name, "Address": agent.address, "Port": port}
    agent.manage("PUT", "/v1/agent/service/register", registration)
    return start_proxy(agent, "-proxy-id", name)


def start_terminating_gateway(agent, ports):
    """Registers an external service on 127.0.0.1 for each name and port, and starts their gateway."""
    for name, port in ports.items():
        service = {"Node": "outside", "Address": "127.0.0.1", "Service": {"Service": name, "Port": port}}
        agent.manage("PUT", "/v1/catalog/register", service)
    write_config_entry(agent, "terminating-gateway", "egress", Services=[{"Name": name} for name in ports])
    return start_gateway(agent, "terminating-gateway", "egress", 8444)


def set_intention(agent, destination, action):
    write_config_entry(agent, "service-intentions", destination, Sources=[{"Name": "*", "Action": action}])


def wait_for_verdict(agent, destination, text):
    """Waits until `troubleshoot call` prints a text about the calls from web. Returns the whole output."""

    def diagnose():
        return agent.run_cli("troubleshoot", "call", "web", destination).out

    what = f"troubleshoot call says of {destination}: {text}"
    return wait_until(lambda: text in (out := diagnose()) and out, what, pause=0.5, show=diagnose)
