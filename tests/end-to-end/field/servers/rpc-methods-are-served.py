"""A server has a method for each recorded call that tests/support/surface/core.tsv names. Bug: Catalog.ServiceList was declared and not served."""

from field import *
import socket

CALLS = "tests/end-to-end/peer/captures/rpc/calls.jsonl"
methods = re.findall(rf"\tRPC (\S+)\t{CALLS}", open(f"{REPOSITORY}/tests/support/surface/core.tsv").read())
recorded = {
    c["method"]: c["request"]
    for c in map(json.loads, open(f"{REPOSITORY}/{CALLS}"))
    if not (c["request"].get("body") or {}).get("MinQueryIndex")
}
a = Agent()


def call(method, body):
    """What the server sends until it has answered the call and a ping after it."""
    header = lambda name: b"\x82\xadServiceMethod\xda\x00" + bytes([len(name)]) + name.encode() + b"\xa3Seq\x01"
    with socket.create_connection((a.host, 8300), WAIT_MAX) as server:
        server.sendall(b"\x00" + header(method) + bytes.fromhex(body) + header("Status.Ping") + b"\x80")
        answer = b""
        while not (method.encode() in answer and b"Status.Ping" in answer) and (more := server.recv(65536)):
            answer += more
        return answer


check(len(methods) > 40 and b"can't find" in call("Catalog.None", "80"), "an unknown method is refused")
a.put("/v1/catalog/register", {"Node": "x", "Address": "10.0.0.1", "Service": {"Service": "web"}})
names = call("Catalog.ServiceList", recorded["Catalog.ServiceList"]["bodyHex"])
check(
    b"\xa8Services\x92\x81\xa4Name\xa6consul\x81\xa4Name\xa3web" in names,
    "Catalog.ServiceList has the names of the services",
    names,
)
for method in methods:
    answer = call(method, recorded[method]["bodyHex"])
    check(method.encode() in answer and b"can't find" not in answer, method, answer)
done()
