"""An entry with many empty records is expanded only for a token that may write, and only up to a limit. A service cannot take the ID of another's maintenance."""

import socket
import struct

from acl import *
from msgpack import *

a = AclAgent(config=acl_config())
web = header(a.token('service "web" { policy = "write" }'))
entry = lambda count: (
    '{"Kind":"service-defaults","Name":"web","UpstreamConfig":{"Overrides":[%s]}}' % ",".join(["{}"] * count)
)
for what, answer, expected in [
    ("without a token", a.put("/v1/config", entry(200)[:-1] + ',"Unknown":1}'), 403),
    ("with few records, so that it is read", a.put("/v1/config", entry(2)[:-1] + ',"Unknown":1}'), 400),
]:
    check(answer.status == expected, f"an entry with an unknown key, {what}: {expected}", answer)
answer = a.put("/v1/config", entry(30_000), headers=web)
check(answer.status == 400 and b"more than 25000 objects" in answer.body, "too many records are refused", answer)

# It is malformed after its kind, which only a server that decodes it can tell.
text = lambda value: bytes([0xA0 + len(value)]) + value
content = (
    text(b"service-defaults")
    + b"\x82"
    + text(b"Token")
    + text(b"")
    + text(b"Entry")
    + b"\xdf"
    + struct.pack(">I", 100_001)
    + b"\x01\x01" * 100_000
)
with socket.create_connection((a.host, 8300), WAIT_MAX) as server, server.makefile("rb") as file:
    server.sendall(
        b"\0\x82"
        + text(b"Seq")
        + b"\x01"
        + text(b"ServiceMethod")
        + text(b"ConfigEntry.Apply")
        + b"\xdb"
        + struct.pack(">I", len(content))
        + content
    )
    error = unpack(file)["Error"]
check("Permission denied" in str(error), "the server port denies a long one before it decodes it", error)

a.manage("PUT", "/v1/agent/service/register", {"Name": "db"})
taken = {"Name": "web", "Check": {"CheckID": "_service_maintenance:db", "TTL": "100h", "Status": "passing"}}
check(
    a.put("/v1/agent/service/register", taken, headers=web).status == 200,
    "web registers a check with the ID of db's maintenance",
)
a.manage("PUT", "/v1/agent/service/maintenance/db?enable=true")
mark = a.manage("GET", "/v1/agent/checks")["_service_maintenance:db"]
check((mark["ServiceID"], mark["Status"]) == ("db", "critical"), "db is in maintenance all the same", mark)
done()
