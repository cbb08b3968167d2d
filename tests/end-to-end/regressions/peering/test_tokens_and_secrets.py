"""A peering from token to deletion, asked at a client agent and at a follower, with a gRPC port that demands
certificates (tests/support/surface/core.tsv).
"""

import base64
import json
import socket
import ssl
import subprocess
from concurrent.futures import ThreadPoolExecutor

from harness.clusters import start_client, start_cluster, start_server, wait_for_leader
from harness.files import get_binary, make_directory
from harness.http2 import (
    DATA,
    END_STREAM,
    HEADERS,
    PREFACE,
    SETTINGS,
    encode_data,
    encode_frame,
    encode_headers,
    encode_message,
    read_frames,
)
from harness.mesh import write_config_entry
from harness.protobuf import decode_fields, encode_field
from harness.waiting import WAIT_SECONDS, wait_for_value, wait_until


def generate(at, name, **more):
    return at.request("POST", "/v1/peering/token", {"PeerName": name, **more}).require_ok().json["PeeringToken"]


def read_state(at, name):
    return (at.try_get("/v1/peering/" + name) or {}).get("State")


def call(connection, method, body):
    """The fields of the reply; None if there is none."""
    with connection:
        fields = {
            ":method": "POST",
            ":scheme": "http",
            ":path": "/hashicorp.consul." + method,
            ":authority": "x",
            "content-type": "application/grpc",
        }
        connection.sendall(
            PREFACE
            + encode_frame(SETTINGS, 0, 0)
            + encode_headers(fields)
            + encode_data(encode_message(body), ends=True)
        )
        reply = b""
        for kind, flags, payload in read_frames(connection):
            reply += payload if kind == DATA else b""
            if kind == HEADERS and flags & END_STREAM:
                return list(decode_fields(reply[5:])) if reply else None


def call_internal(at, method, body):
    connection = socket.create_connection((at.address, 8300), WAIT_SECONDS)
    connection.sendall(b"\x08")
    return call(connection, "internal.peering.PeeringService/" + method, body)


FEATURES = "dataplane.DataplaneService/GetSupportedDataplaneFeatures"


def test_tokens_and_secrets():
    directory = make_directory()
    for command in (["ca", "create"], ["cert", "create", "-server"]):
        subprocess.run([get_binary(), "tls", *command], cwd=directory, check=True, capture_output=True)
    files = {
        "ca_file": directory + "/consul-agent-ca.pem",
        "cert_file": directory + "/dc1-server-consul-0.pem",
        "key_file": directory + "/dc1-server-consul-0-key.pem",
    }
    dialer = start_server(2, expect=1, join=2, dc="dc2")
    off = start_server(4, expect=1, join=4, config={"peering": {"enabled": False}})
    servers = start_cluster(
        2, config={"tls": {"grpc": {**files, "verify_incoming": True}}, "locality": {"region": "north"}}
    )
    agent = start_client(3, join=2, dc="dc2")
    acceptor = wait_for_leader(servers)
    follower = servers[servers[0] is acceptor]

    def establish(name, token):
        return agent.request("POST", "/v1/peering/establish", {"PeerName": name, "PeeringToken": token})

    def connect_tls(name, shows=False, **trust):
        context = ssl.create_default_context(**trust)
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        context.maximum_version = ssl.TLSVersion.TLSv1_2
        if shows:
            context.load_cert_chain(files["cert_file"], files["key_file"])
        return context.wrap_socket(
            socket.create_connection((acceptor.address, 8503), WAIT_SECONDS), server_hostname=name
        )

    wait_until(
        lambda: acceptor.try_get("/v1/connect/ca/roots") and off.is_ready(),
        "the acceptor has a CA, and the server without peering is ready",
    )
    assert "peering must be enabled" in off.get("/v1/peerings").text, "peering.enabled = false disables the API"

    # Only the follower is dialed, which forwards the exchange.
    replaced, token = (
        generate(follower, "dialer", ServerExternalAddresses=[follower.address + ":8503"]) for _ in range(2)
    )
    inside = json.loads(base64.b64decode(token))
    assert sorted(inside["ServerAddresses"]) == [it.address + ":8503" for it in servers] and inside["Remote"][
        "Locality"
    ] == {"Region": "north"}, f"a token names all servers and their locality: {inside}"
    got = establish("one", replaced)
    assert got.status == 403 and got.text.startswith("a new peering token must be generated"), (
        "a replaced token is rejected"
    )
    with ThreadPoolExecutor() as pool:
        statuses = sorted(it.status for it in pool.map(lambda name: establish(name, token), ["one", "two", "three"]))
    assert statuses == [200, 403, 403], "of three uses of a token at once, one succeeds"
    revoked = generate(acceptor, "revoked")
    follower.request("DELETE", "/v1/peering/revoked").require_ok()
    assert establish("four", revoked).status == 403, "the token of a deleted peering is rejected"
    assert call(connect_tls("localhost", shows=True, cafile=files["ca_file"]), FEATURES, b""), (
        "a client with a certificate gets the configured one, and all services"
    )
    assert call(connect_tls(inside["ServerName"], cadata="".join(inside["CA"])), FEATURES, b"") is None, (
        "the name for peers opens no other service"
    )
    try:
        assert not call(connect_tls("localhost", cafile=files["ca_file"]), FEATURES, b""), (
            "any other name needs a certificate"
        )
    except (ssl.SSLError, ConnectionError):
        pass

    # A new token replaces the secret of the stream, and here the addresses.
    name = next(it["Name"] for it in agent.get("/v1/peerings").json if it["State"] != "PENDING")
    for other in {"one", "two", "three", "four"} - {name}:
        agent.request("DELETE", "/v1/peering/" + other).require_ok()
    wait_until(
        lambda: [it["Name"] for it in agent.get("/v1/peerings").json] == [name],
        "peerings that were never established are deleted",
    )
    establish(
        name, token := generate(acceptor, "dialer", ServerExternalAddresses=[acceptor.address + ":8503"])
    ).require_ok()
    wait_until(
        lambda: read_state(agent, name) == read_state(follower, "dialer") == "ACTIVE",
        "the stream opens with the new secret",
        show=lambda: agent.get("/v1/peering/" + name),
    )
    assert establish(name, token).status == 403 and read_state(agent, name) == "ACTIVE", (
        "a used token leaves the stream alone"
    )
    assert (
        establish(name, revoked).status == 403 and agent.get("/v1/peering/" + name).json["PeerID"] == inside["PeerID"]
    ), "a rejected token of another peering does not change the peering"

    def list_trusted_peers(service, kind=""):
        return [
            dict(decode_fields(it))[2]
            for number, it in call_internal(
                follower, "TrustBundleListByService", encode_field(1, service) + encode_field(4, kind)
            )
            if number == 2
        ]

    assert wait_until(lambda: list_trusted_peers("gateway", "mesh-gateway"), "the follower has a trust bundle") == [
        b"dialer"
    ], "a mesh gateway trusts every peer"
    assert b"BEGIN CERTIFICATE" in dict(call_internal(follower, "TrustBundleRead", encode_field(1, "dialer")))[2], (
        "TrustBundleRead returns the certificate"
    )
    write_config_entry(acceptor, "service-resolver", "alias", Redirect={"Service": "db"})
    write_config_entry(
        acceptor,
        "exported-services",
        "default",
        Services=[{"Name": it, "Consumers": [{"Peer": "dialer"}]} for it in ("alias", "web")],
    )
    assert [list_trusted_peers(it) for it in ("web", "db", "cart")] == [[b"dialer"], [b"dialer"], []], (
        "a sidecar trusts the peers whose exports lead to it"
    )

    with ThreadPoolExecutor() as pool:
        waiting = pool.submit(agent.get, f"/v1/peerings?index={(index := agent.get('/v1/peerings').index)}&wait=50s")
        call_internal(dialer, "PeeringWrite", encode_field(1, encode_field(2, "written")))
        assert waiting.result().index > index, "a client agent's blocking query ends with a change"
    assert read_state(agent, "written") == "PENDING", "PeeringWrite creates a pending peering"
    assert agent.get("/v1/peerings", headers={"X-Consul-Token": "\xe4" * 5000}).status == 200, (
        "a token that gRPC cannot carry does not fail the call"
    )

    # More nodes than one log entry removes.
    for first in (0, 60, 120):
        acceptor.put(
            "/v1/txn",
            [
                op
                for n in range(first, first + 60)
                for op in (
                    {"Node": {"Verb": "set", "Node": {"Node": f"h{n}", "Address": "10.0.0.1"}}},
                    {"Service": {"Verb": "set", "Node": f"h{n}", "Service": {"ID": "web", "Service": "web"}}},
                )
            ],
        ).require_ok()

    def count_imports():
        return len(agent.get("/v1/health/service/web?peer=" + name).json)

    wait_for_value(count_imports, 180, "the instances are imported")
    follower.request("DELETE", "/v1/peering/dialer").require_ok()
    wait_until(lambda: acceptor.get("/v1/peerings").json == [], "the side that deletes keeps no peering")
    assert not list_trusted_peers("gateway", "mesh-gateway"), (
        "the side that deletes keeps no trust bundle (PeeringTrustBundleDelete)"
    )
    wait_until(
        lambda: read_state(agent, name) == "TERMINATED" and count_imports() == 0, "the other side keeps only the record"
    )

    token = generate(acceptor, "late", ServerExternalAddresses=[acceptor.address + ":8503"])
    acceptor.freeze()
    with ThreadPoolExecutor() as pool:
        waiting = pool.submit(establish, "late", token)
        wait_until(lambda: read_state(dialer, "late"), "the dialer stores the pending peering")
        dialer.request("DELETE", "/v1/peering/late").require_ok()
        wait_until(lambda: dialer.get("/v1/peering/late").status == 404, "the dialer deletes the pending peering")
        acceptor.resume()
        assert waiting.result().status != 200 and dialer.get("/v1/peering/late").status == 404, (
            "a peering that is deleted during establish stays deleted"
        )
