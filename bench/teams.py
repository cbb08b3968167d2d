#!/usr/bin/env python3
"""Measures the list of one team's tokens, and what the author of a change costs a KV write.

    bench/teams.py BINARY [--beside BINARY] [--teams N] [--tokens N] [--writes N]

Prints the time of the list (the goal is 50 ms with 200 teams and 10,000 tokens). With --beside, it also prints the
processor time of a KV write in both builds (the goal is 3 % above a build that records no author's name).
"""

import argparse
import contextlib
import http.client
import json
import statistics
import time
from typing import Any

from run import Agent

ACL = {"enabled": True, "default_policy": "deny", "tokens": {"initial_management": "root", "agent": "root"}}
ROUNDS = 21


class Client:
    """One server with ACLs, and a connection to it."""

    def __init__(self, binary: str, stack: contextlib.ExitStack) -> None:
        self.agent = stack.enter_context(contextlib.closing(Agent(binary, acl=ACL).start(wait=False)))
        self.agent.wait_until_ready()
        self.connection = stack.enter_context(
            contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.agent.port, timeout=60))
        )

    def call(self, method: str, path: str, body: object = None, token: str = "root") -> Any:
        self.connection.request(method, path, None if body is None else json.dumps(body), {"X-Consul-Token": token})
        response = self.connection.getresponse()
        text = response.read()
        assert response.status == 200, text
        return json.loads(text)

    def create_secret(self, name: str, rules: str) -> str:
        self.call("PUT", "/v1/acl/policy", {"Name": name, "Rules": rules})
        return str(self.call("PUT", "/v1/acl/token", {"Description": name, "Policies": [{"Name": name}]})["SecretID"])


def measure_list(client: Client, teams: int, tokens: int) -> None:
    for team in range(teams):
        for role in ("reader", "member", "admin"):
            client.call("PUT", "/v1/acl/role", {"Name": f"team-t{team}-{role}"})
    for n in range(tokens):
        service = {"ServiceIdentities": [{"ServiceName": f"t{n % teams}-api"}]}
        member = {"Roles": [{"Name": f"team-t{n % teams}-member"}]}
        client.call("PUT", "/v1/acl/token", service if n // teams % 2 else member)
    admin = client.create_secret("admin", 'team "t0" { policy = "write" }')

    times = []
    for _ in range(ROUNDS * 5):
        began = time.perf_counter()
        listed = client.call("GET", "/v1/praetor/team-tokens/t0", token=admin)
        times.append((time.perf_counter() - began) * 1e3)
    print(
        f"list of {len(listed)} of {tokens} tokens: median {statistics.median(times):.1f} ms, max {max(times):.1f} ms"
    )


def measure_writes(clients: list[Client], writes: int) -> None:
    """The builds take turns for each write, so that both see the same load of the host."""
    secrets = [it.create_secret("writer", 'key_prefix "" { policy = "write" }') for it in clients]
    costs: list[list[float]] = []
    for turn in range(ROUNDS):
        before = [it.agent.read_processor_seconds() for it in clients]
        for n in range(writes // ROUNDS):
            for client, secret in zip(clients, secrets, strict=True):
                client.call("PUT", f"/v1/kv/bench/{n}", f"{turn:098}", secret)
        costs.append([it.agent.read_processor_seconds() - start for it, start in zip(clients, before, strict=True)])

    # The first third warms the servers up.
    measured = costs[ROUNDS // 3 :]
    ours, other = (sum(it) / (len(measured) * (writes // ROUNDS)) * 1e6 for it in zip(*measured, strict=True))
    print(f"KV write: {ours:.0f} us of processor time, beside {other:.0f} us ({100 * (ours / other - 1):+.1f} %)")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("binary")
    parser.add_argument("--beside")
    parser.add_argument("--teams", type=int, default=200)
    parser.add_argument("--tokens", type=int, default=10_000)
    parser.add_argument("--writes", type=int, default=42_000)
    options = parser.parse_args()
    with contextlib.ExitStack() as stack:
        measure_list(Client(options.binary, stack), options.teams, options.tokens)
    if options.beside:
        with contextlib.ExitStack() as stack:
            measure_writes([Client(it, stack) for it in (options.binary, options.beside)], options.writes)


if __name__ == "__main__":
    main()
