"""The gRPC services for clients without an agent answer as Consul 1.16.4 did (tests/unit/Praetor.Grpc.Tests/Captures/external.jsonl), and their
streams end when they must. Messages are compared field by field, without a schema. The recorded JWT is valid until 2036.
"""

# full: five servers, of which two wait for their vote
import urllib.parse

from acl import *
from http2 import *

ROWS = {
    int(row["id"][-4:]): row
    for row in map(json.loads, open(f"{REPOSITORY}/tests/unit/Praetor.Grpc.Tests/Captures/external.jsonl"))
}
# Services that Praetor does not have: that of resources. Row 83 is xDS.
ABSENT = {78, 83}
# Rows whose error has another cause or more detail in Go; the code must be equal.
OTHER_TEXT = {7, 44}
# The paths of values that each cluster makes anew.
VOLATILE = {
    "Login": {(1, 1), (1, 2)},
    "Sign": {(2,)},
    "WatchRoots": {(1,), (3, 1), (3, 3), (3, 4), (3, 5), (3, 6), (3, 8)},
}
SERVER_ID = "dddddddd-0000-0000-0000-00000000000%d"
# What was recorded, and what stands for it here.
SAME = {"11111111-2222-3333-4444-555555555555": "root", "1.16.4": "1.20.0"}


class Call:
    """One call on a connection of its own. Kestrel writes the status without compression, so it is found in the bytes."""

    def __init__(self, host, path, request=b"", token="", port=8502):
        self.connection = socket.create_connection((host, port), WAIT_MAX)
        fields = {
            ":method": "POST",
            ":scheme": "http",
            ":path": path,
            ":authority": "s",
            "content-type": "application/grpc",
            "x-consul-token": token,
        }
        self.connection.sendall(
            b"\x08" * (port == 8300) + PREFACE + frame(SETTINGS, 0, 0) + headers(fields) + data(message(request), True)
        )
        self.frames, self.body, self.head = frames(self.connection), b"", b""

    def next(self):
        """The next message; None when the call has ended."""
        while len(self.body) < 5 + int.from_bytes(self.body[1:5], "big"):
            if b"grpc-status" in self.head:
                return None
            kind, _, payload = next(self.frames)
            self.body, self.head = self.body + payload * (kind == DATA), self.head + payload * (kind == HEADERS)
        end = 5 + int.from_bytes(self.body[1:5], "big")
        found, self.body = self.body[5:end], self.body[end:]
        return found

    def status(self):
        while self.next() is not None:
            pass
        return int(self.header(b"grpc-status")), urllib.parse.unquote(self.header(b"grpc-message"))

    def header(self, name):
        rest = self.head.partition(name)[2] or b"\0"
        more, start = read_varint(rest, 1) if rest[0] == 127 else (0, 1)
        return rest[start : start + rest[0] + more].decode()


def tree(value, masks=(), path=()):
    """A value as sorted fields, or as JSON, or as it is."""
    if path in masks or isinstance(value, int):
        return "*" if path in masks else value
    if value.startswith(b'{"'):
        return json.dumps(json.loads(value), sort_keys=True)
    if value and all(byte >= 32 for byte in value):
        return ours(value.decode("latin-1"))
    try:
        return sorted(((number, tree(it, masks, (*path, number))) for number, it in fields_of(value)), key=repr)
    except (IndexError, KeyError):
        return value


def dns(reply):
    """Flags and counts, and the records unless their order is random or they have a serial number."""
    packet = dict(fields_of(reply))[1]
    return packet if packet[6:10] in (b"\0\1\0\0", b"\0\0\0\0") else packet[:12]


def ours(text):
    return SAME.get(text, text)


def do(step):
    if found := re.fullmatch(r"s1: (\w+) (\S+) ?(.*) -> 200", step):
        s1.manage(found[1], found[2], found[3] or None)
    elif 'service "many"' in step:
        for n in range(12):
            s1.manage(
                "PUT",
                "/v1/catalog/register",
                {"Node": f"m{n}", "Address": f"10.0.1.{n}", "Service": {"Service": "many", "Port": 80}},
            )


def begin(number, agent):
    row = ROWS[number]
    request = bytes.fromhex(row["requestHex"][0])
    if number in (90, 91):
        request = text_field(1, ours(dict(fields_of(request))[1].decode()))
    return Call(agent.host, row["method"], request, ours(row["token"]), 8300 if "8300" in row["port"] else 8502)


def expect(number, call, at, masks=None):
    row = ROWS[number]
    method, recorded, got = row["method"].split("/")[-1], bytes.fromhex(row["responses"][at]), call.next()
    view = dns if method == "Query" else lambda it: tree(it, masks or VOLATILE.get(method, ()))
    check(
        got is not None and view(got) == view(recorded),
        f"{number}: {row['what']}: message {at}",
        (got and view(got), view(recorded), call.head),
    )
    if number == 2:
        SAME.update(
            {
                old.decode(): new.decode()
                for (_, old), (_, new) in zip(*(fields_of(dict(fields_of(it))[1]) for it in (recorded, got)))
            }
        )


def replay(number, agent, masks=None):
    row = ROWS[number]
    for step in row.get("before", []):
        do(step)
    call = begin(number, agent)
    for at in range(len(row["responses"])):
        for step in row["during"] * (at == 1):
            do(step)
        expect(number, call, at, masks)
    if "status" in row:
        wanted = (
            row["status"]["code"],
            re.sub(r"(?<=')[0-9a-f-]{36}(?=')", lambda it: ours(it[0]), row["status"]["message"]),
        )
        got, compared = call.status(), 1 if number in OTHER_TEXT else 2
        check(got[:compared] == wanted[:compared], f"{number}: {row['what']}: status", (got, wanted))
    return call


def server(n, role=("-server",), **more):
    SAME[f"127.0.0.{n + 1}"] = address(n)
    config = {
        **acl_config(),
        "node_id": SERVER_ID % n,
        "ports": {"grpc": 8502},
        "autopilot": {"server_stabilization_time": "1ms"},
        "connect": {"ca_config": {"cluster_id": "9311bdbb-af3c-ff3f-9b8e-997819927da5"}},
        **more,
    }
    return AclAgent(which=n, node=f"s{n}", role=role, config=config)


s1 = server(1, ALONE)
for number in range(2, 88):
    if number not in ABSENT:
        replay(number, s1)

# The recording has the list twice before it changes, and s2 and s3 arrive in one step.
lan, wan = begin(88, s1), begin(89, s1)
expect(88, lan, 0), expect(89, wan, 0)
SAME["127.0.0.33"] = address(33)
s2 = server(2, retry_join=[s1.host], advertise_addr_wan=address(33), serf_wan=address(33))
s3 = server(3, retry_join=[s1.host], ports={})
for at, step in (2, None), (3, lambda: s2.manage("PUT", "/v1/agent/leave")):
    if step:
        replay(14, s2)
        check(
            Call(s2.host, ROWS[14]["method"], bytes.fromhex(ROWS[14]["requestHex"][0]), "root", 8300).status()[0] == 0,
            "the server port signs too",
        )
        leaving = begin(12, s2)
        leaving.next()
        step()
        check(leaving.status()[0] == 14, "a server that stops ends its streams with status 14")
    for number, call in (88, lan), (89, wan):
        check(
            until(lambda: tree(call.next()) == tree(bytes.fromhex(ROWS[number]["responses"][at])), 0),
            f"{number}: the servers of message {at}",
        )
for number in range(90, 94):
    replay(number, s1)

roots = begin(12, s1)
roots.next()
s1.manage("PUT", "/v1/acl/token/bbbbbbbb-0000-0000-0000-000000000002", {"Policies": [{"Name": "dns"}]})
s1.manage("PUT", "/v1/connect/ca/configuration", {"Provider": "consul", "Config": {"PrivateKeyBits": 384}})
check(roots.next() is not None, "a stream goes on when its token gets other rules")
s1.manage("DELETE", "/v1/acl/token/bbbbbbbb-0000-0000-0000-000000000002")
for call in roots, lan:
    check(call.status() == (16, "ACL not found"), "and ends when the token is deleted")

client = server(5, role=(), retry_join=[s1.host])
ROWS[36]["what"] += ", at a client agent"
replay(36, client)
check(begin(22, client).status()[0] == 12, "which has no other service for dataplanes")

x1 = Agent(which=4, config={"ports": {"grpc": 8502}, "node_id": "cbc246b7-201f-8eaf-34cd-9622db502e80"})
SAME["127.0.0.9"] = x1.host
for number in 94, 95, 96:
    replay(number, x1)
replay(97, x1, masks=VOLATILE["WatchRoots"] | {(2,)})

x1.configure(
    {"limits": {"request_limits": {"mode": "enforcing", "read_rate": 0.001, "write_rate": 0.001}}}, name="limits"
)
x1.cli("reload")
LIMITED = (8, "rate limit exceeded, try again later or against a different server")
check(until(lambda: begin(95, x1).status() == LIMITED), "calls count for the request limits")
for number in 25, 96, 97:
    check(begin(number, x1).status() == LIMITED, f"so does {ROWS[number]['method']}")
check(not any("this is a bug" in agent.output() for agent in AGENTS), "no log has an unexpected exception")
done()
