"""https://github.com/hashicorp/consul/issues/321 , https://github.com/hashicorp/consul/issues/1228 , https://github.com/hashicorp/consul/issues/10551 , https://github.com/hashicorp/consul/issues/20954
A service whose address is a name: of a chain of CNAMEs only the first was followed, and a name of this datacenter was not resolved without recursors.
Expected: the whole chain up to the address.
"""

from field import *
import socket
import struct
import threading

CHAIN = {"rds.test.": "a.rds.test.", "a.rds.test.": "b.rds.test."}
wire = lambda name: b"".join(bytes([len(p)]) + p.encode() for p in name.split(".") if p) + b"\0"


def record(name, kind, data):
    return wire(name) + struct.pack("!HHIH", kind, 1, 30, len(data)) + data


def serve(server):
    while True:
        question, client = server.recvfrom(4096)
        end, parts = 12, []
        while question[end]:
            parts.append(question[end + 1 : end + 1 + question[end]].decode().lower())
            end += 1 + question[end]
        name, answers = ".".join(parts) + ".", []
        while name in CHAIN:
            answers.append(record(name, 5, wire(CHAIN[name])))
            name = CHAIN[name]
        if name == "b.rds.test.":
            answers.append(record(name, 1, bytes([10, 6, 0, 1])))
        flags = 0x8180 if answers else 0x8183
        server.sendto(
            question[:2]
            + struct.pack("!HHHHH", flags, 1, len(answers), 0, 0)
            + question[12 : end + 5]
            + b"".join(answers),
            client,
        )


server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
server.bind((address(), 0))
threading.Thread(target=serve, args=(server,), daemon=True).start()

a = Agent(config={"recursors": [f"{address()}:{server.getsockname()[1]}"]})
register = lambda node, to, service: a.put(
    "/v1/catalog/register", {"Node": node, "Address": to, "Service": {"Service": service, "Port": 80}}
)
register("ext", "rds.test", "rds")
register("plain", "10.6.0.2", "here")
register("alias", "here.service.consul", "alias")
for name in ("rds.service.consul", "ext.node.consul"):
    found = [(r[3], r[4]) for r in section(a.dig(name), "ANSWER")]
    check(
        found == [("CNAME", "rds.test."), ("CNAME", "a.rds.test."), ("CNAME", "b.rds.test."), ("A", "10.6.0.1")],
        f"{name}: the whole chain",
        found,
    )
out = a.dig("rds.service.consul", "SRV")
check(
    [r[4] for r in section(out, "ANSWER")] == ["1 1 80 rds.test."] and "10.6.0.1" in out,
    "SRV has the name, and its address beside it",
    out,
)
check(
    a.short("alias.service.consul") == ["here.service.consul.", "10.6.0.2"],
    "a name of this datacenter",
    a.short("alias.service.consul"),
)
a.configure({})
a.stop()
a.start()
check(
    a.short("alias.service.consul") == ["here.service.consul.", "10.6.0.2"],
    "also without recursors",
    a.short("alias.service.consul"),
)
check(
    a.short("rds.service.consul") == ["rds.test."],
    "a name elsewhere is left to the client",
    a.short("rds.service.consul"),
)
done()
