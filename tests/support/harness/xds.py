"""An xDS client that behaves like Envoy, and decodes the resources with Envoy's descriptors."""

import contextlib
import functools
import re
import socket
import struct
import threading

from harness.files import REPOSITORY
from harness.http2 import (
    DATA,
    END_STREAM,
    HEADERS,
    PREFACE,
    RESET,
    SETTINGS,
    WINDOW_UPDATE,
    encode_data,
    encode_frame,
    encode_headers,
    encode_message,
    read_frames,
)
from harness.protobuf import decode_fields, encode_field
from harness.waiting import wait_until

# The field numbers of DeltaDiscoveryResponse.
RESOURCES, TYPE_URL, NONCE, REMOVED = 2, 4, 5, 6
TYPES = {
    "clusters": "config.cluster.v3.Cluster",
    "endpoints": "config.endpoint.v3.ClusterLoadAssignment",
    "listeners": "config.listener.v3.Listener",
    "routes": "config.route.v3.RouteConfiguration",
    "secrets": "extensions.transport_sockets.tls.v3.Secret",
}
URLS = {kind: "type.googleapis.com/envoy." + name for kind, name in TYPES.items()}


def find_values(value, key):
    """Returns all values of a key, at any depth."""
    if isinstance(value, dict):
        return (
            [value[key]] + find_values([it for name, it in value.items() if name != key], key)
            if key in value
            else find_values(list(value.values()), key)
        )
    return [found for it in value for found in find_values(it, key)] if isinstance(value, list) else []


def list_secret_names(resource):
    """Returns the names of the secrets that a resource expects from the agent."""
    certificates = [it for listed in find_values(resource, "tls_certificate_sds_secret_configs") for it in listed]
    references = certificates + find_values(resource, "validation_context_sds_secret_config")
    return [it["name"] for it in references if "ads" in it["sds_config"]]


@functools.cache
def _load_schema():
    """Returns the fields of each Envoy message by number, as (name, type, name of the type, whether it is repeated)."""
    known = {".google.protobuf.Duration": {1: ("seconds", 3, "", False), 2: ("nanos", 5, "", False)}}

    def add(scope, descriptor):
        parts = list(decode_fields(descriptor))
        name = f"{scope}.{dict(parts)[1].decode()}"
        fields = [dict(decode_fields(it)) for number, it in parts if number == 2]
        known[name] = {it[3]: (it[1].decode(), it[5], it.get(6, b"").decode(), it[4] == 3) for it in fields}
        for nested in (it for number, it in parts if number == 3):
            add(name, nested)

    for _, file in decode_fields(open(f"{REPOSITORY}/src/Praetor.Envoy/envoy.binpb", "rb").read()):
        parts = list(decode_fields(file))
        for descriptor in (it for number, it in parts if number == 4):
            add("." + dict(parts)[2].decode(), descriptor)
    return known


def decode_resource(name, buffer):
    """Returns a message as a dict with the names from its .proto file. It unpacks Any and the wrappers of numbers."""
    parts = list(decode_fields(buffer))
    if name == ".google.protobuf.Any":
        return decode_resource("." + dict(parts)[1].decode().split("/")[-1], dict(parts).get(2, b""))
    if re.fullmatch(r"\.google\.protobuf\.(UInt32|UInt64|Bool)Value", name):
        return dict(parts).get(1, 0)
    found = {}
    for number, value in parts:
        field, kind, type_name, repeated = _load_schema().get(name, {}).get(number, (number, 0, "", False))
        value = decode_resource(type_name, value) if kind == 11 else value.decode() if kind == 9 else value
        found[field] = found.get(field, []) + [value] if repeated else value
    return found


def encode_node(proxy, node, program=("", "")):
    """Returns the field `node` of a request, with the proxy's ID, its node's name, and its program's name and version."""
    metadata = encode_field(1, encode_field(1, "node_name") + encode_field(2, encode_field(3, node)))
    user_agent = encode_field(6, program[0]) + encode_field(7, program[1])
    return encode_field(1, encode_field(1, proxy) + encode_field(3, metadata) + user_agent)


def encode_stream_headers(token=""):
    """Returns the frame that opens a delta xDS stream."""
    headers = {
        ":method": "POST",
        ":scheme": "http",
        ":authority": "x",
        ":path": "/envoy.service.discovery.v3.AggregatedDiscoveryService/DeltaAggregatedResources",
        "content-type": "application/grpc",
    }
    return encode_headers(headers | ({"x-consul-token": token} if token else {}))


class Envoy:
    """Receives and acknowledges a proxy's resources. `clusters`, `endpoints`, `listeners`, `routes` and `secrets` have them by name.

    With `tls`, which is an SSLContext, the client connects to the port 8503 instead of 8502.
    While `marker` is set, the client rejects each listener that contains that text, and applies the other listeners.
    """

    def __init__(self, agent, proxy, node="", token="", source="", program=("", ""), tls=None, marker=""):
        self.marker = marker
        self.clusters, self.endpoints, self.listeners, self.routes, self.secrets = {}, {}, {}, {}, {}
        self.received, self.wanted = [], {"endpoints": set(), "routes": set(), "secrets": set()}
        self.node = encode_node(proxy, node, program)
        self.connection = socket.create_connection((agent.address, 8503 if tls else 8502), source_address=(source, 0))
        if tls:
            self.connection = tls.wrap_socket(self.connection)
        window = struct.pack(">I", 1 << 30)
        self.connection.sendall(
            PREFACE
            + encode_frame(SETTINGS, 0, 0, b"\0\4" + window)
            + encode_frame(WINDOW_UPDATE, 0, 0, window)
            + encode_stream_headers(token)
        )
        self.send_request("clusters")
        threading.Thread(target=self.follow, daemon=True).start()

    def send_request(self, kind, names=(), dropped=(), nonce=b"", error=""):
        listed = b"".join(encode_field(3, it) for it in names) + b"".join(encode_field(4, it) for it in dropped)
        reply = encode_field(6, nonce) + (encode_field(7, encode_field(2, error)) if error else b"")
        request = encode_message(self.node + encode_field(2, URLS[kind]) + listed + reply)
        self.connection.sendall(b"".join(encode_data(request[at : at + 16384]) for at in range(0, len(request), 16384)))

    def read_frames(self):
        return read_frames(self.connection)

    def follow(self):
        body = b""
        try:
            for kind, _, payload in self.read_frames():
                body += payload * (kind == DATA)
                while len(body) >= (end := 5 + int.from_bytes(body[1:5], "big")):
                    self.apply_response(list(decode_fields(body[5:end])))
                    body = body[end:]
        except ConnectionError:
            pass  # The agent was stopped.

    def apply_response(self, response):
        kind = next(kind for kind, url in URLS.items() if url.encode() == dict(response)[TYPE_URL])
        sent = {
            it[3].decode(): decode_resource(".google.protobuf.Any", it[2])
            for it in (dict(decode_fields(it)) for number, it in response if number == RESOURCES)
        }
        is_first = not self.received
        self.received.append((kind, sorted(sent)))
        rejected = [name for name, it in sent.items() if kind == "listeners" and self.marker and self.marker in str(it)]
        sent = {name: it for name, it in sent.items() if name not in rejected}
        setattr(
            self,
            kind,
            {
                name: it
                for name, it in {**getattr(self, kind), **sent}.items()
                if (REMOVED, name.encode()) not in response
            },
        )
        if kind == "clusters":
            self.subscribe("endpoints", {name for name, it in self.clusters.items() if "eds_cluster_config" in it})
        if kind == "listeners":
            self.subscribe("routes", set(find_values(self.listeners, "route_config_name")))
        if kind in ("clusters", "listeners"):
            self.subscribe("secrets", set(list_secret_names([self.clusters, self.listeners])))
        error = "".join(f"{name}: cannot use {self.marker}\n" for name in rejected)
        self.send_request(kind, nonce=dict(response)[NONCE], error=error)
        if is_first:
            self.send_request("listeners")

    def subscribe(self, kind, names):
        before, self.wanted[kind] = self.wanted[kind], names
        setattr(self, kind, {name: it for name, it in getattr(self, kind).items() if name in names})
        if names != before:
            self.send_request(kind, names - before, before - names)

    def get_cluster(self, prefix):
        """Returns the cluster whose name has the prefix after any hash of overrides, or an empty dict."""
        return find_resource(self.clusters, prefix)

    def list_ports(self, prefix):
        """Returns the sorted ports of a cluster's endpoints."""
        return sorted(find_values(find_resource(self.endpoints, prefix), "port_value"))

    def get_listener(self, prefix):
        return find_resource(self.listeners, prefix)

    def find_secrets(self, resource):
        """Returns the secrets that a listener or cluster names, as far as they have arrived."""
        return [self.secrets[name] for name in list_secret_names(resource) if name in self.secrets]

    def list_filters(self, prefix):
        return [
            it["name"].split(".")[-1] for filters in find_values(self.get_listener(prefix), "filters") for it in filters
        ]

    def wait_until(self, condition, what):
        """Waits for a condition. A timeout shows which resources the proxy has."""
        return wait_until(condition, what, show=self._summarize)

    def _summarize(self):
        return {kind: self.routes if kind == "routes" else sorted(getattr(self, kind)) for kind in TYPES}


class ClosingEnvoy(Envoy):
    """Notices when the agent closes the stream. It then closes its connection, and sets `is_closed`."""

    is_closed = False

    def follow(self):
        with self.connection, contextlib.suppress(OSError):
            super().follow()
        self.is_closed = True

    def read_frames(self):
        for kind, flags, payload in super().read_frames():
            if kind == RESET or (kind == HEADERS and flags & END_STREAM):
                return
            yield kind, flags, payload


def find_resource(resources, prefix):
    return next((it for name, it in resources.items() if re.sub("^[0-9a-f]{8}~", "", name).startswith(prefix)), {})
