"""An entry with many empty records is expanded only for a token that may write, and only up to a limit. A service
cannot take the ID of another's maintenance.
"""

import socket
import struct

from harness.acl import build_token_header
from harness.msgpack import unpack
from harness.waiting import WAIT_SECONDS


def build_entry(count):
    return '{"Kind":"service-defaults","Name":"web","UpstreamConfig":{"Overrides":[%s]}}' % ",".join(["{}"] * count)


def pack_string(value):
    return bytes([0xA0 + len(value)]) + value


def test_config_entries_with_many_records(acl_agent):
    web = build_token_header(acl_agent.create_token('service "web" { policy = "write" }'))
    for what, response, expected in [
        ("without a token", acl_agent.put("/v1/config", build_entry(200)[:-1] + ',"Unknown":1}'), 403),
        (
            "with few records, so that it is read",
            acl_agent.put("/v1/config", build_entry(2)[:-1] + ',"Unknown":1}'),
            400,
        ),
    ]:
        assert response.status == expected, f"an entry with an unknown key, {what}: {expected}"
    response = acl_agent.put("/v1/config", build_entry(30_000), headers=web)
    assert response.status == 400 and b"more than 25000 objects" in response.body, "too many records are rejected"

    # The config entry is malformed after its kind. Only a server that decodes the entry can notice that.
    content = (
        pack_string(b"service-defaults")
        + b"\x82"
        + pack_string(b"Token")
        + pack_string(b"")
        + pack_string(b"Entry")
        + b"\xdf"
        + struct.pack(">I", 100_001)
        + b"\x01\x01" * 100_000
    )
    with socket.create_connection((acl_agent.address, 8300), WAIT_SECONDS) as server, server.makefile("rb") as file:
        server.sendall(
            b"\0\x82"
            + pack_string(b"Seq")
            + b"\x01"
            + pack_string(b"ServiceMethod")
            + pack_string(b"ConfigEntry.Apply")
            + b"\xdb"
            + struct.pack(">I", len(content))
            + content
        )
        error = unpack(file)["Error"]
    assert "Permission denied" in str(error), "the server port denies a long config entry before decoding it"

    acl_agent.manage("PUT", "/v1/agent/service/register", {"Name": "db"})
    taken = {"Name": "web", "Check": {"CheckID": "_service_maintenance:db", "TTL": "100h", "Status": "passing"}}
    assert acl_agent.put("/v1/agent/service/register", taken, headers=web).status == 200, (
        "web registers a check with the ID of db's maintenance"
    )
    acl_agent.manage("PUT", "/v1/agent/service/maintenance/db?enable=true")
    mark = acl_agent.manage("GET", "/v1/agent/checks")["_service_maintenance:db"]
    assert (mark["ServiceID"], mark["Status"]) == ("db", "critical"), f"db is in maintenance all the same: {mark}"
