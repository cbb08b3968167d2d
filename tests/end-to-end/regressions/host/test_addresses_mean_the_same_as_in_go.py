"""The built-in proxy listens, and a health check connects, where a Go program would."""

import socket
import subprocess

from harness.agents import Agent
from harness.files import write_file
from harness.mesh import register_sidecar, start_proxy
from harness.waiting import WAIT_SECONDS, wait_until

MESH = {"connect": {"enabled": True}, "ports": {"grpc": 8502}}


def accepts(host, port):
    try:
        socket.create_connection((host, port)).close()
    except ConnectionRefusedError:
        return False
    return True


def list_listeners(port):
    return {line.split()[3] for line in subprocess.getoutput(f"ss -Hltn sport {port}").splitlines()}


def test_wildcard_listener_of_the_proxy_accepts_both_families_unless_each_has_its_own():
    agent = Agent(config=MESH)
    upstreams = [
        {"DestinationName": name, "LocalBindAddress": address, "LocalBindPort": 9000}
        for name, address in (("four", "0.0.0.0"), ("six", "::"))
    ]
    register_sidecar(agent, "web", upstreams[:1])
    start_proxy(agent, "-sidecar-for", "web")

    for port in 21000, 9000:
        wait_until(lambda port=port: accepts("127.0.0.1", port), "the proxy accepts IPv4")
        assert accepts("::1", port), "the proxy accepts IPv6"

    register_sidecar(agent, "web", upstreams)
    wait_until(lambda: list_listeners(9000) == {"0.0.0.0:9000", "[::]:9000"}, "each upstream has its own listener")


def test_proxy_listens_on_a_host_name():
    agent = Agent(config=MESH)
    start_proxy(agent, "-service", "web", "-listen", "localhost:999", "-service-addr", "localhost:80")
    wait_until(lambda: list_listeners(999) == {"127.0.0.1:999"}, "the proxy listens on the address of the name")


def test_own_host_name_has_only_the_addresses_of_the_resolver(agent):
    name = socket.gethostname()
    hosts = write_file("hosts", f"127.0.1.1 {name}\n::1 {name}\n")
    subprocess.run(["mount", "--bind", hosts, "/etc/hosts"], check=True)
    for command in "link add extra type veth", "address add 10.9.9.9/32 dev extra", "link set extra up":
        subprocess.run(["ip", *command.split()], check=True)

    def run_check(address, family=socket.AF_INET):
        with socket.create_server((address, 81), family=family):
            check = {"Name": address, "TCP": f"{name}:81", "Interval": "1s"}
            agent.put("/v1/agent/check/register", check).require_ok()
            wait_until(lambda: agent.get("/v1/agent/checks").json[address]["Output"], "the check has run")
            return agent.get("/v1/agent/checks").json[address]["Status"]

    assert run_check("127.0.1.1") == "passing"
    assert run_check("::1", socket.AF_INET6) == "passing"
    assert run_check("10.9.9.9") == "critical"


def test_draining_proxy_leaves_a_wildcard_port_to_its_successor():
    def count_listeners():
        return len(subprocess.getoutput("ss -Hltn sport 21000").splitlines())

    agent = Agent(config=MESH)
    register_sidecar(agent, "web", ["web"])
    with socket.create_server(("127.0.0.1", 80)) as application:
        application.settimeout(WAIT_SECONDS)
        old = start_proxy(agent, "-sidecar-for", "web", "-drain-time=1h")
        wait_until(lambda: list_listeners(9000) and list_listeners(21000), "the old proxy listens")
        with socket.create_connection(("127.0.0.1", 9000)), application.accept()[0]:
            start_proxy(agent, "-sidecar-for", "web")
            wait_until(lambda: count_listeners() == 2, "both proxies listen")
            old.popen.terminate()
            wait_until(lambda: count_listeners() == 1, "the old proxy closes its port although a connection is open")
