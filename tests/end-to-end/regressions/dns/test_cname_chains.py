"""A service whose address is a name: of a chain of CNAMEs only the first was followed, and a name of this datacenter
was not resolved without recursors.

Expected: the whole chain up to the address.

https://github.com/hashicorp/consul/issues/321
https://github.com/hashicorp/consul/issues/1228
https://github.com/hashicorp/consul/issues/10551
https://github.com/hashicorp/consul/issues/20954
"""

import socket
import struct
import threading

from harness.agents import Agent
from harness.dns import parse_section
from harness.hosts import get_address

CHAIN = {"rds.test.": "a.rds.test.", "a.rds.test.": "b.rds.test."}


def encode_name(name):
    return b"".join(bytes([len(p)]) + p.encode() for p in name.split(".") if p) + b"\0"


def encode_record(name, kind, data):
    return encode_name(name) + struct.pack("!HHIH", kind, 1, 30, len(data)) + data


def serve(server):
    while True:
        query, client = server.recvfrom(4096)
        end, parts = 12, []
        while query[end]:
            parts.append(query[end + 1 : end + 1 + query[end]].decode().lower())
            end += 1 + query[end]
        name, answers = ".".join(parts) + ".", []
        while name in CHAIN:
            answers.append(encode_record(name, 5, encode_name(CHAIN[name])))
            name = CHAIN[name]
        if name == "b.rds.test.":
            answers.append(encode_record(name, 1, bytes([10, 6, 0, 1])))
        flags = 0x8180 if answers else 0x8183
        server.sendto(
            query[:2] + struct.pack("!HHHHH", flags, 1, len(answers), 0, 0) + query[12 : end + 5] + b"".join(answers),
            client,
        )


def test_cname_chains():
    server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    server.bind((get_address(), 0))
    threading.Thread(target=serve, args=(server,), daemon=True).start()

    agent = Agent(config={"recursors": [f"{get_address()}:{server.getsockname()[1]}"]})

    def register(node, to, service):
        return agent.put(
            "/v1/catalog/register", {"Node": node, "Address": to, "Service": {"Service": service, "Port": 80}}
        )

    register("ext", "rds.test", "rds")
    register("plain", "10.6.0.2", "here")
    register("alias", "here.service.consul", "alias")
    for name in ("rds.service.consul", "ext.node.consul"):
        found = [(r[3], r[4]) for r in parse_section(agent.dig(name), "ANSWER")]
        assert found == [
            ("CNAME", "rds.test."),
            ("CNAME", "a.rds.test."),
            ("CNAME", "b.rds.test."),
            ("A", "10.6.0.1"),
        ], f"the response for {name} has the whole chain"
    out = agent.dig("rds.service.consul", "SRV")
    assert [r[4] for r in parse_section(out, "ANSWER")] == ["1 1 80 rds.test."] and "10.6.0.1" in out, (
        f"SRV has the name, and its address beside it: {out}"
    )
    assert agent.resolve("alias.service.consul") == ["here.service.consul.", "10.6.0.2"], (
        "the agent follows a name in its own datacenter"
    )
    agent.configure({})
    agent.stop()
    agent.start()
    assert agent.resolve("alias.service.consul") == ["here.service.consul.", "10.6.0.2"], (
        "the agent follows a name in its own datacenter without recursors"
    )
    assert agent.resolve("rds.service.consul") == ["rds.test."], "a name elsewhere is left to the client"
