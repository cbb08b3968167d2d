"""A server has a method for each recorded call that tests/support/surface/core.tsv names. Bug: Catalog.ServiceList
was declared and not served.
"""

import json
import re
import socket

from harness.agents import Agent
from harness.files import REPOSITORY
from harness.waiting import WAIT_SECONDS

CALLS = "tests/end-to-end/go-partner/captures/rpc/calls.jsonl"


def test_rpc_methods_are_served():
    methods = re.findall(rf"\tRPC (\S+)\t{CALLS}", open(f"{REPOSITORY}/tests/support/surface/core.tsv").read())
    recorded = {
        c["method"]: c["request"]
        for c in map(json.loads, open(f"{REPOSITORY}/{CALLS}"))
        if not (c["request"].get("body") or {}).get("MinQueryIndex")
    }
    agent = Agent()

    def call(method, body):
        """What the server sends until it has responded to the call and a ping after it."""

        def pack_header(name):
            return b"\x82\xadServiceMethod\xda\x00" + bytes([len(name)]) + name.encode() + b"\xa3Seq\x01"

        with socket.create_connection((agent.address, 8300), WAIT_SECONDS) as server:
            server.sendall(b"\x00" + pack_header(method) + bytes.fromhex(body) + pack_header("Status.Ping") + b"\x80")
            response = b""
            while not (method.encode() in response and b"Status.Ping" in response) and (more := server.recv(65536)):
                response += more
            return response

    assert len(methods) > 40 and b"can't find" in call("Catalog.None", "80"), "an unknown method is rejected"
    agent.put("/v1/catalog/register", {"Node": "x", "Address": "10.0.0.1", "Service": {"Service": "web"}})
    names = call("Catalog.ServiceList", recorded["Catalog.ServiceList"]["bodyHex"])
    assert b"\xa8Services\x92\x81\xa4Name\xa6consul\x81\xa4Name\xa3web" in names, (
        "Catalog.ServiceList has the names of the services"
    )
    for method in methods:
        response = call(method, recorded[method]["bodyHex"])
        assert method.encode() in response and b"can't find" not in response, method
