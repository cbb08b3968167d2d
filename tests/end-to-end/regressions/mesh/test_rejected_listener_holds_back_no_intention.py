"""Only Envoy finds a syntax error in a Lua script. Bug: Envoy then got no new intentions, and no finding said so."""

from harness.agents import Agent
from harness.mesh import GRPC_PORT, register_sidecar, write_config_entry
from harness.waiting import wait_until
from harness.xds import Envoy

MARKER = "syntax-error"


def write_script(agent, script):
    extension = {"Name": "builtin/lua", "Arguments": {"Listener": "inbound", "Script": script}}
    write_config_entry(agent, "service-defaults", "api", Protocol="http", EnvoyExtensions=[extension])


def deny(agent, source):
    write_config_entry(agent, "service-intentions", "api", Sources=[{"Name": source, "Action": "deny"}])


def wait_for_listener(proxy, texts, what):
    proxy.wait_until(lambda: all(it in str(proxy.get_listener("public_listener")) for it in texts), what)


def wait_for_status(agent, problem):
    def read_status():
        return " ".join(agent.run_cli("status").out.split())

    wait_until(lambda: problem in read_status(), f"status says: {problem}", show=read_status)
    assert "api-sidecar-proxy" in read_status() and f"cannot use {MARKER}" in read_status()


def test_rejected_listener_holds_back_no_intention():
    agent = Agent(config=GRPC_PORT)
    write_script(agent, "first-script")
    proxy = Envoy(agent, register_sidecar(agent, "api", ["db"]), marker=MARKER)
    wait_for_listener(proxy, ["first-script"], "the proxy accepts the first script")

    write_script(agent, MARKER)
    wait_for_status(agent, "A proxy of api rejects its configuration")
    deny(agent, "mallory")
    wait_for_listener(proxy, ["first-script", "svc/mallory"], "the last accepted listener gets the new intention")

    agent.stop()
    agent.start()
    proxy = Envoy(agent, "api-sidecar-proxy", marker=MARKER)
    wait_for_status(agent, "The intentions of a proxy of api are frozen")
    assert not proxy.get_listener("public_listener")

    write_script(agent, "second-script")
    wait_for_listener(proxy, ["second-script", "svc/mallory"], "the corrected script ends the freeze")
