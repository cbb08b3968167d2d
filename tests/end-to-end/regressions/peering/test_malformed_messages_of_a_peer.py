"""A peer with a valid secret sends what is no message, in both roles.

Expected: that stream ends, `peering read` and the log say why, and the server goes on.

https://developer.hashicorp.com/consul/docs/connect/cluster-peering
"""

import base64
import json
import socket

import pytest

from harness.agents import Agent
from harness.hosts import get_address
from harness.http2 import (
    DATA,
    GRPC_HEADERS,
    HEADERS,
    PREFACE,
    RESET,
    SETTINGS,
    encode_data,
    encode_frame,
    encode_headers,
    encode_message,
    encode_reply,
    read_frames,
    serve_grpc,
)
from harness.protobuf import decode_fields, encode_field
from harness.waiting import WAIT_SECONDS, wait_until

PATH = "/hashicorp.consul.internal.peerstream.PeerStreamService/"
SECRET = "aefa71c7-8e37-f1ea-a7eb-10a9e6a9877e"
HEARTBEAT = encode_message(encode_field(5, ""))
BROKEN = {
    "no protobuf": encode_message(b"\x1a\x7f"),
    "too long": b"\x00\x01\x00\x00\x00",
    "compressed": encode_message(b"\x2a\x00", compressed=True),
}


@pytest.mark.full(reason="the dialer pauses between its attempts")
def test_malformed_messages_of_a_peer():
    def call(method, body, ends):
        """The data and the headers of the response."""
        with socket.create_connection((agent.address, 8502), WAIT_SECONDS) as connection:
            fields = {
                ":method": "POST",
                ":scheme": "http",
                ":path": PATH + method,
                ":authority": "s",
                "content-type": "application/grpc",
            }
            connection.sendall(
                PREFACE + encode_frame(SETTINGS, 0, 0) + encode_headers(fields) + encode_data(body, ends)
            )
            parts = {DATA: b"", HEADERS: b""}
            for kind, _, payload in read_frames(connection):
                parts[kind] = parts.get(kind, b"") + payload
                if b"grpc-status" in parts[HEADERS] or kind == RESET:
                    return parts[DATA], parts[HEADERS]

    def read_failure(name):
        peering = agent.try_get(f"/v1/peering/{name}")
        return peering["State"] == "FAILING" and peering["StreamStatus"]["Failure"]

    def count_logged_disconnects(name):
        return agent.read_log().count(f"peering stream is not connected: peer={name}")

    agent = Agent(config={"connect": {"enabled": True}, "ports": {"grpc": 8502}})
    wait_until(
        lambda: agent.request("POST", "/v1/peering/token", {"PeerName": "dialer"}).status == 200,
        "the server generates a peering token",
    )
    token = json.loads(
        base64.b64decode(agent.request("POST", "/v1/peering/token", {"PeerName": "dialer"}).json["PeeringToken"])
    )
    exchanged, _ = call(
        "ExchangeSecret",
        encode_message(encode_field(1, token["PeerID"]) + encode_field(2, token["EstablishmentSecret"])),
        ends=True,
    )
    opening = encode_message(
        encode_field(1, encode_field(1, token["PeerID"]) + encode_field(2, dict(decode_fields(exchanged[5:]))[1]))
    )
    _, head = call("StreamResources", encode_message(encode_field(1, encode_field(1, "x" * 9000))), ends=False)
    assert b"grpc-status\x0213" in head, (
        "an unauthenticated client's first message must be small: a long one would take the memory that peers need"
    )
    for count, (what, broken) in enumerate(BROKEN.items(), 1):
        _, head = call("StreamResources", opening + broken, ends=False)
        assert b"grpc-status\x0213" in head, f"the acceptor ends the stream: {what}"
        wait_until(
            lambda: read_failure("dialer") and count_logged_disconnects("dialer") == count,
            "the peering's status and the log report the failure",
        )

    responses = [encode_headers(GRPC_HEADERS) + encode_data(HEARTBEAT + it) for it in BROKEN.values()] + [
        encode_headers({":status": "200"}) + encode_data(b"<html>")
    ]

    def respond(head, _):
        return (
            encode_reply(encode_message(encode_field(1, SECRET)))
            if b"ExchangeSecret" in head
            else responses.pop(0)
            if responses
            else encode_headers(GRPC_HEADERS) + encode_data(HEARTBEAT)
        )

    serve_grpc(respond, (get_address(1), 8502), at_first_data=True)
    theirs = base64.b64encode(
        json.dumps({**token, "CA": None, "ServerName": "", "ServerAddresses": [f"{get_address(1)}:8502"]}).encode()
    ).decode()
    established = agent.request("POST", "/v1/peering/establish", {"PeerName": "acceptor", "PeeringToken": theirs})
    assert established.status == 200, "the server establishes a peering with the test's acceptor"
    wait_until(lambda: count_logged_disconnects("acceptor") == len(BROKEN) + 1, "the dialer ends each broken stream")
    wait_until(
        lambda: agent.try_get("/v1/peering/acceptor")["State"] == "ACTIVE",
        "the dialer connects again",
        show=lambda: read_failure("acceptor"),
    )
    assert "Unexpected exception" not in agent.read_log(), "the server logs no exception"
