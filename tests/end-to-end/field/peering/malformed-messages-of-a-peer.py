"""https://developer.hashicorp.com/consul/docs/connect/cluster-peering
A peer with a valid secret sends what is no message, in both roles. Expected: that stream ends, `peering read` and the log say why, and the server goes on.
"""

# full: the dialer pauses between its attempts.
import base64

from cluster import *
from http2 import *

PATH = "/hashicorp.consul.internal.peerstream.PeerStreamService/"
SECRET = "aefa71c7-8e37-f1ea-a7eb-10a9e6a9877e"
HEARTBEAT = message(text_field(5, ""))
BROKEN = {
    "no protobuf": message(b"\x1a\x7f"),
    "too long": b"\x00\x01\x00\x00\x00",
    "compressed": message(b"\x2a\x00", compressed=True),
}


def call(method, body, ends):
    """The data and the headers of the answer."""
    with socket.create_connection((agent.host, 8502), WAIT_MAX) as connection:
        fields = {
            ":method": "POST",
            ":scheme": "http",
            ":path": PATH + method,
            ":authority": "s",
            "content-type": "application/grpc",
        }
        connection.sendall(PREFACE + frame(SETTINGS, 0, 0) + headers(fields) + data(body, ends))
        parts = {DATA: b"", HEADERS: b""}
        for kind, _, payload in frames(connection):
            parts[kind] = parts.get(kind, b"") + payload
            if b"grpc-status" in parts[HEADERS] or kind == RESET:
                return parts[DATA], parts[HEADERS]


def failure(name):
    peering = ask(agent, f"/v1/peering/{name}")
    return peering["State"] == "FAILING" and peering["StreamStatus"]["Failure"]


def ends_logged(name):
    return agent.output().count(f"peering stream is not connected: peer={name}")


agent = Agent(config={"connect": {"enabled": True}, "ports": {"grpc": 8502}})
until(lambda: agent.request("POST", "/v1/peering/token", {"PeerName": "dialer"}).status == 200)
token = json.loads(
    base64.b64decode(agent.request("POST", "/v1/peering/token", {"PeerName": "dialer"}).json["PeeringToken"])
)
exchanged, _ = call(
    "ExchangeSecret", message(text_field(1, token["PeerID"]) + text_field(2, token["EstablishmentSecret"])), ends=True
)
opening = message(text_field(1, text_field(1, token["PeerID"]) + text_field(2, dict(fields_of(exchanged[5:]))[1])))
_, head = call("StreamResources", message(text_field(1, text_field(1, "x" * 9000))), ends=False)
check(
    b"grpc-status\x0213" in head,
    "a stranger's first message must be small: a long one would take the memory that peers need",
    head,
)
for count, (what, broken) in enumerate(BROKEN.items(), 1):
    _, head = call("StreamResources", opening + broken, ends=False)
    check(b"grpc-status\x0213" in head, f"the acceptor ends the stream: {what}", head)
    check(until(lambda: failure("dialer") and ends_logged("dialer") == count), "and says so", agent.output()[-1000:])

answers = [headers(GRPC) + data(HEARTBEAT + it) for it in BROKEN.values()] + [
    headers({":status": "200"}) + data(b"<html>")
]


def answer(head, _):
    return (
        reply(message(text_field(1, SECRET)))
        if b"ExchangeSecret" in head
        else answers.pop(0)
        if answers
        else headers(GRPC) + data(HEARTBEAT)
    )


grpc_server(answer, (address(1), 8502), at_first_data=True)
theirs = base64.b64encode(
    json.dumps({**token, "CA": None, "ServerName": "", "ServerAddresses": [f"{address(1)}:8502"]}).encode()
).decode()
established = agent.request("POST", "/v1/peering/establish", {"PeerName": "acceptor", "PeeringToken": theirs})
check(established.status == 200, "a peering with the test's acceptor", established)
check(
    until(lambda: ends_logged("acceptor") == len(BROKEN) + 1),
    "the dialer ends each broken stream",
    agent.output()[-2000:],
)
check(until(lambda: ask(agent, "/v1/peering/acceptor")["State"] == "ACTIVE"), "and dials again", failure("acceptor"))
check("Unexpected exception" not in agent.output(), "the server logs no exception", agent.output()[-3000:])
done()
