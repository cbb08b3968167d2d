"""The gRPC services for clients without an agent respond as Consul 1.16.4 did
(tests/unit/Praetor.Grpc.Tests/Captures/external.jsonl), and their streams end when they must. Messages are compared
field by field, without a schema. The recorded JWT is valid until 2036.
"""

import json
import re
import socket
import urllib.parse

import pytest

from harness.acl import AclAgent, build_acl_config
from harness.agents import SINGLE_SERVER, Agent
from harness.files import REPOSITORY
from harness.hosts import get_address
from harness.http2 import (
    DATA,
    HEADERS,
    PREFACE,
    SETTINGS,
    encode_data,
    encode_frame,
    encode_headers,
    encode_message,
    read_frames,
)
from harness.protobuf import decode_fields, encode_field, read_varint
from harness.waiting import WAIT_SECONDS, wait_until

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
SAME = {"11111111-2222-3333-4444-555555555555": "root", "1.16.4": "1.20.0", "127.0.0.33": get_address(33)}


class Call:
    """One call on a connection of its own. Kestrel writes the status without compression, so it is found in the bytes."""

    def __init__(self, host, path, request=b"", token="", port=8502):
        self.connection = socket.create_connection((host, port), WAIT_SECONDS)
        fields = {
            ":method": "POST",
            ":scheme": "http",
            ":path": path,
            ":authority": "s",
            "content-type": "application/grpc",
            "x-consul-token": token,
        }
        self.connection.sendall(
            b"\x08" * (port == 8300)
            + PREFACE
            + encode_frame(SETTINGS, 0, 0)
            + encode_headers(fields)
            + encode_data(encode_message(request), True)
        )
        self.frames, self.body, self.head = read_frames(self.connection), b"", b""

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


def normalize(value, masks=(), path=()):
    """A value as sorted fields, or as JSON, or as it is."""
    if path in masks or isinstance(value, int):
        return "*" if path in masks else value
    if value.startswith(b'{"'):
        return json.dumps(json.loads(value), sort_keys=True)
    if value and all(byte >= 32 for byte in value):
        return translate(value.decode("latin-1"))
    try:
        return sorted(
            ((number, normalize(it, masks, (*path, number))) for number, it in decode_fields(value)), key=repr
        )
    except (IndexError, KeyError):
        return value


def normalize_dns(reply):
    """Flags and counts, and the records unless their order is random or they have a serial number."""
    packet = dict(decode_fields(reply))[1]
    return packet if packet[6:10] in (b"\0\1\0\0", b"\0\0\0\0") else packet[:12]


def translate(text):
    return SAME.get(text, text)


def start_agent(n, role=("-server",), **more):
    SAME[f"127.0.0.{n + 1}"] = get_address(n)
    config = {
        **build_acl_config(),
        "node_id": SERVER_ID % n,
        "ports": {"grpc": 8502},
        "autopilot": {"server_stabilization_time": "1ms"},
        "connect": {"ca_config": {"cluster_id": "9311bdbb-af3c-ff3f-9b8e-997819927da5"}},
        **more,
    }
    return AclAgent(host=n, node=f"s{n}", role=role, config=config)


LIMITED = (8, "rate limit exceeded, try again later or against a different server")


@pytest.mark.full(reason="five servers, of which two wait for their vote")
def test_dataplanes_are_served():
    rows = {
        int(row["id"][-4:]): row
        for row in map(json.loads, open(f"{REPOSITORY}/tests/unit/Praetor.Grpc.Tests/Captures/external.jsonl"))
    }

    def run_step(step):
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
        row = rows[number]
        request = bytes.fromhex(row["requestHex"][0])
        if number in (90, 91):
            request = encode_field(1, translate(dict(decode_fields(request))[1].decode()))
        return Call(
            agent.address, row["method"], request, translate(row["token"]), 8300 if "8300" in row["port"] else 8502
        )

    def expect(number, call, at, masks=None):
        row = rows[number]
        method, recorded, got = row["method"].split("/")[-1], bytes.fromhex(row["responses"][at]), call.next()
        view = normalize_dns if method == "Query" else lambda it: normalize(it, masks or VOLATILE.get(method, ()))
        assert got is not None and view(got) == view(recorded), (
            f"{number}: {row['what']}: message {at}: {got and view(got)}, {view(recorded)}, {call.head}"
        )
        if number == 2:
            SAME.update(
                {
                    old.decode(): new.decode()
                    for (_, old), (_, new) in zip(
                        *(decode_fields(dict(decode_fields(it))[1]) for it in (recorded, got))
                    )
                }
            )

    def replay(number, agent, masks=None):
        row = rows[number]
        for step in row.get("before", []):
            run_step(step)
        call = begin(number, agent)
        for at in range(len(row["responses"])):
            for step in row["during"] * (at == 1):
                run_step(step)
            expect(number, call, at, masks)
        if "status" in row:
            wanted = (
                row["status"]["code"],
                re.sub(r"(?<=')[0-9a-f-]{36}(?=')", lambda it: translate(it[0]), row["status"]["message"]),
            )
            got, compared = call.status(), 1 if number in OTHER_TEXT else 2
            assert got[:compared] == wanted[:compared], f"{number}: {row['what']}: status: {got}, {wanted}"
        return call

    s1 = start_agent(1, SINGLE_SERVER)
    for number in range(2, 88):
        if number not in ABSENT:
            replay(number, s1)

    # The recording has the list twice before it changes, and s2 and s3 arrive in one step.
    lan, wan = begin(88, s1), begin(89, s1)
    expect(88, lan, 0)
    expect(89, wan, 0)
    s2 = start_agent(2, retry_join=[s1.address], advertise_addr_wan=get_address(33), serf_wan=get_address(33))
    s3 = start_agent(3, retry_join=[s1.address], ports={})
    for at, step in (2, None), (3, lambda: s2.manage("PUT", "/v1/agent/leave")):
        if step:
            replay(14, s2)
            assert (
                Call(s2.address, rows[14]["method"], bytes.fromhex(rows[14]["requestHex"][0]), "root", 8300).status()[0]
                == 0
            ), "the server port signs too"
            leaving = begin(12, s2)
            leaving.next()
            step()
            assert leaving.status()[0] == 14, "a server that stops ends its streams with status 14"
        for number, call in (88, lan), (89, wan):
            wait_until(
                lambda: normalize(call.next()) == normalize(bytes.fromhex(rows[number]["responses"][at])),
                f"{number}: the servers of message {at}",
                pause=0,
            )
    for number in range(90, 94):
        replay(number, s1)

    roots = begin(12, s1)
    roots.next()
    s1.manage("PUT", "/v1/acl/token/bbbbbbbb-0000-0000-0000-000000000002", {"Policies": [{"Name": "dns"}]})
    s1.manage("PUT", "/v1/connect/ca/configuration", {"Provider": "consul", "Config": {"PrivateKeyBits": 384}})
    assert roots.next() is not None, "a stream goes on when its token gets other rules"
    s1.manage("DELETE", "/v1/acl/token/bbbbbbbb-0000-0000-0000-000000000002")
    for call in roots, lan:
        assert call.status() == (16, "ACL not found"), "a stream closes when its token is deleted"

    client = start_agent(5, role=(), retry_join=[s1.address])
    rows[36]["what"] += ", at a client agent"
    replay(36, client)
    assert begin(22, client).status()[0] == 12, "a client agent has no other service for dataplanes"

    without_acls = Agent(host=4, config={"ports": {"grpc": 8502}, "node_id": "cbc246b7-201f-8eaf-34cd-9622db502e80"})
    SAME["127.0.0.9"] = without_acls.address
    for number in 94, 95, 96:
        replay(number, without_acls)
    replay(97, without_acls, masks=VOLATILE["WatchRoots"] | {(2,)})

    without_acls.configure(
        {"limits": {"request_limits": {"mode": "enforcing", "read_rate": 0.001, "write_rate": 0.001}}}, name="limits"
    )
    without_acls.run_cli("reload")
    wait_until(lambda: begin(95, without_acls).status() == LIMITED, "calls count for the request limits")
    for number in 25, 96, 97:
        assert begin(number, without_acls).status() == LIMITED, (
            f"{rows[number]['method']} counts for the request limits"
        )
    assert not any("this is a bug" in agent.read_log() for agent in (s1, s2, s3, client, without_acls)), (
        "no log has an unexpected exception"
    )
