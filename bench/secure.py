#!/usr/bin/env python3
"""Measures a server with HTTPS and ACLs, as production runs it. Several executables are measured in turn, in one run.

    bench/secure.py NAME=EXECUTABLE... [--rounds 3] [--seconds 4] [--only CASE,...] [--services 1000]

Cases:
  kv_get, health   Reads of one key and of 50 instances, beside nginx with the same bytes over TLS 1.3.
  limited_token    KV reads and writes with a token that has rules, as a share of the management token's rate.
                   The goal is 90%.
  services         The server's CPU time for one registration, with 10,000 instances and 1 or 200 watchers of
                   /v1/catalog/services. Each watcher has its own token, and accepts gzip as Go's client does.

The tokens have a policy of 23 rules. The script needs wrk, nginx and openssl.
"""

import argparse
import contextlib
import http.client
import pathlib
import ssl
import statistics
import subprocess
import tempfile
import time

from rivals import Nginx, free_port
from run import VALUE, Agent, call, fill_service, wrk

RULES = "\n".join(
    [f'{kind}_prefix "" {{ policy = "write" }}' for kind in ("key", "node", "service")]
    + [f'{kind}_prefix "team-{n}" {{ policy = "deny" }}' for kind in ("key", "service") for n in range(10)]
)
READS = {"kv_get": "/v1/kv/bench/key", "health": "/v1/health/service/web?passing"}
INSTANCES = 10_000


class SecureAgent(Agent):
    """Requests without a token, which prepare the data, use the management token."""

    def __init__(self, binary, certificate):
        super().__init__(
            binary,
            acl={
                "enabled": True,
                "default_policy": "deny",
                "tokens": {"initial_management": "root", "default": "root"},
            },
            tls={"https": {"cert_file": certificate, "key_file": certificate}},
        )
        self.https = free_port()
        self.tls = ssl.create_default_context(cafile=certificate)
        self.flags += ["-https-port", str(self.https)]
        self.start()

    def prepare(self):
        self.ready()
        self.manage("PUT", "/v1/acl/policy", {"Name": "application", "Rules": RULES})
        call(self.port, "PUT", READS["kv_get"], VALUE)
        fill_service(self, 50)

    def create_token(self):
        return self.manage("PUT", "/v1/acl/token", {"Policies": [{"Name": "application"}]})["SecretID"]

    def cpu_seconds(self):
        # This is the ID that clock_getcpuclockid(3) returns on Linux. The times in /proc have a resolution of 10 ms.
        return time.clock_gettime((~self.pid << 3) | 2)

    def wait_until_idle(self):
        before = 0
        while (now := self.cpu_seconds()) - before > 0.001:
            before = now
            time.sleep(0.05)


def create_certificate(directory):
    """Returns the path of a file with a self-signed certificate and its key."""
    command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=bench -keyout -"
    path = pathlib.Path(directory, "certificate.pem")
    path.write_bytes(
        subprocess.check_output([*command.split(), "-addext", "subjectAltName=IP:127.0.0.1"], stderr=subprocess.DEVNULL)
    )
    return str(path)


def measure_reads(args, case, agents, certificate):
    first = next(iter(agents.values()))
    body = call(first.port, "GET", READS[case])[1]
    with contextlib.closing(Nginx(body, certificate).start()) as nginx:
        sides = {name: (agent.https, agent.create_token()) for name, agent in agents.items()}
        sides["nginx"] = (nginx.port, first.create_token())
        rates = {name: [] for name in sides}
        # The first round warms up.
        for _ in range(args.rounds + 1):
            for name, (port, token) in sides.items():
                rates[name].append(wrk(port, args.seconds, READS[case], scheme="https", token=token)[0])
    medians = {name: statistics.median(rounds[1:]) for name, rounds in rates.items()}
    for name, rate in medians.items():
        print(f"{case:9} {name:8} {rate:8.0f}/s  {rate / medians['nginx']:.2f} of nginx  ({len(body)} bytes)")


def measure_limited_token(args, agents):
    for name, agent in agents.items():
        tokens = (agent.create_token(), "root")
        for method, lua in ("GET", None), ("PUT", 'wrk.method = "PUT"\nwrk.body = "value"'):
            rounds = [
                [wrk(agent.port, args.seconds, "/v1/kv/bench/key", lua=lua, token=token)[0] for token in tokens]
                for _ in range(args.rounds)
            ]
            limited, management = map(statistics.median, zip(*rounds, strict=True))
            print(
                f"limited_token {name:8} {method} {limited:8.0f}/s  {limited / management:.0%} of the management token"
            )


def register_instances(agent, services):
    for first in range(0, INSTANCES, 50):
        node = f"host-{first}"
        operations = [{"Node": {"Verb": "set", "Node": {"Node": node, "Address": "10.1.0.1"}}}]
        for number in range(first, first + 50):
            service = {"ID": f"i{number}", "Service": f"service-{number % services}", "Tags": ["http", "v1", "metrics"]}
            operations.append({"Service": {"Verb": "set", "Node": node, "Service": service}})
        agent.manage("PUT", "/v1/txn", operations)


def measure_registration(agent, watchers, rounds):
    """Returns the median CPU seconds for a new service, the responses to the watchers, and their next requests."""
    clients = {
        agent.create_token(): http.client.HTTPSConnection("127.0.0.1", agent.https, context=agent.tls, timeout=300)
        for _ in range(watchers)
    }

    def request(index):
        for token, client in clients.items():
            headers = {"X-Consul-Token": token, "Accept-Encoding": "gzip"}
            client.request("GET", f"/v1/catalog/services?index={index}", headers=headers)

    def read_and_request_again():
        for client in clients.values():
            response = client.getresponse()
            assert response.read() and response.status == 200, response.status
        request(response.headers["X-Consul-Index"])
        agent.wait_until_idle()

    request(0)
    read_and_request_again()
    costs = []
    for number in range(rounds):
        before = agent.cpu_seconds()
        service = {"Service": f"new-{watchers}-{number}"}
        agent.manage("PUT", "/v1/catalog/register", {"Node": "host-0", "Address": "10.1.0.1", "Service": service})
        read_and_request_again()
        costs.append(agent.cpu_seconds() - before)
    for client in clients.values():
        client.close()
    return statistics.median(costs)


def measure_services(args, agents):
    for name, agent in agents.items():
        register_instances(agent, args.services)
        one, many = (1000 * measure_registration(agent, watchers, args.rounds) for watchers in (1, 200))
        print(f"services  {name:8} 1 watcher: {one:.1f} ms  200 watchers: {many:.1f} ms  ({many / one:.1f} times)")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("executables", nargs="+")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=int, default=4)
    parser.add_argument("--services", type=int, default=1000, help="how many names the instances have")
    parser.add_argument("--only", default="kv_get,health,limited_token,services")
    args = parser.parse_args()
    with contextlib.ExitStack() as stack:
        certificate = create_certificate(stack.enter_context(tempfile.TemporaryDirectory()))
        agents = {}
        for name, binary in (it.split("=", 1) for it in args.executables):
            agents[name] = stack.enter_context(contextlib.closing(SecureAgent(binary, certificate)))
            agents[name].prepare()
        for case in args.only.split(","):
            if case == "services":
                measure_services(args, agents)
            elif case == "limited_token":
                measure_limited_token(args, agents)
            else:
                measure_reads(args, case, agents, certificate)


if __name__ == "__main__":
    main()
