"""What the cases about the mesh share: entries, sidecars, and a client of xDS that behaves like Envoy and decodes with Envoy's descriptors."""

import functools

from http2 import *

GRPC_PORT = {"ports": {"grpc": 8502}}
TYPES = {
    "clusters": "cluster.v3.Cluster",
    "endpoints": "endpoint.v3.ClusterLoadAssignment",
    "listeners": "listener.v3.Listener",
    "routes": "route.v3.RouteConfiguration",
}
URLS = {kind: "type.googleapis.com/envoy.config." + name for kind, name in TYPES.items()}


def must(answer):
    """An error ends the case, so that no check passes for lack of data."""
    return answer if answer.status == 200 else sys.exit(f"WRONG {answer}")


def expect(what, read, wanted):
    check(until(lambda: read() == wanted), what, read())


def entry(agent, kind, name, **fields):
    must(agent.put("/v1/config", {"Kind": kind, "Name": name, **fields}))


def sidecar(agent, name, upstreams=(), proxy=None, **fields):
    """Registers a service with a healthy sidecar, and returns the sidecar's ID. An upstream is a name or a registration."""
    listed = [
        {"LocalBindPort": 9000 + n, **(it if isinstance(it, dict) else {"DestinationName": it})}
        for n, it in enumerate(upstreams)
    ]
    own = {
        "Proxy": {"Upstreams": listed, **(proxy or {})},
        "Checks": [{"Name": "up", "TTL": "1h", "Status": "passing"}],
    }
    must(
        agent.put(
            "/v1/agent/service/register", {"Name": name, "Port": 80, "Connect": {"SidecarService": own}, **fields}
        )
    )
    return fields.get("ID", name) + "-sidecar-proxy"


def gateway(agent, kind, name):
    must(agent.put("/v1/agent/service/register", {"Kind": kind, "Name": name, "Port": 8443}))
    return Envoy(agent, name)


def run_proxy(agent, *flags):
    """Runs the built-in proxy until the case ends. It logs to the agent's log."""
    process = subprocess.Popen(
        [BINARY, "connect", "proxy", *flags],
        stdout=open(agent.log, "ab"),
        stderr=subprocess.STDOUT,
        env={**os.environ, "CONSUL_HTTP_ADDR": f"{agent.host}:8500", "CONSUL_GRPC_ADDR": f"{agent.host}:8502"},
    )
    atexit.register(process.kill)
    return process


def find(value, key):
    """All values of a key, at any depth."""
    if isinstance(value, dict):
        return (
            [value[key]] + find([it for name, it in value.items() if name != key], key)
            if key in value
            else find(list(value.values()), key)
        )
    return [found for it in value for found in find(it, key)] if isinstance(value, list) else []


@functools.cache
def schema():
    """For each message of Envoy, its fields by number: name, type, name of the type, whether repeated."""
    known = {".google.protobuf.Duration": {1: ("seconds", 3, "", False), 2: ("nanos", 5, "", False)}}

    def add(scope, descriptor):
        parts = list(fields_of(descriptor))
        name = f"{scope}.{dict(parts)[1].decode()}"
        fields = [dict(fields_of(it)) for number, it in parts if number == 2]
        known[name] = {it[3]: (it[1].decode(), it[5], it.get(6, b"").decode(), it[4] == 3) for it in fields}
        for nested in (it for number, it in parts if number == 3):
            add(name, nested)

    for _, file in fields_of(open(f"{REPOSITORY}/src/Praetor.Envoy/envoy.binpb", "rb").read()):
        parts = list(fields_of(file))
        for descriptor in (it for number, it in parts if number == 4):
            add("." + dict(parts)[2].decode(), descriptor)
    return known


def decode(name, bytes_):
    """A message as a dict with the names of its .proto file. Packed messages are unpacked, and wrapped numbers unwrapped."""
    parts = list(fields_of(bytes_))
    if name == ".google.protobuf.Any":
        return decode("." + dict(parts)[1].decode().split("/")[-1], dict(parts).get(2, b""))
    if re.fullmatch(r"\.google\.protobuf\.(UInt32|UInt64|Bool)Value", name):
        return dict(parts).get(1, 0)
    found = {}
    for number, value in parts:
        field, kind, of, repeated = schema().get(name, {}).get(number, (number, 0, "", False))
        value = decode(of, value) if kind == 11 else value.decode() if kind == 9 else value
        found[field] = found.get(field, []) + [value] if repeated else value
    return found


class Envoy:
    """Follows a proxy's resources, and acknowledges all. `clusters`, `endpoints`, `listeners` and `routes` have them by name."""

    def __init__(self, agent, proxy, node="", token="", source="", program=("", "")):
        self.clusters, self.endpoints, self.listeners, self.routes = {}, {}, {}, {}
        self.received, self.wanted = [], {"endpoints": set(), "routes": set()}
        self.node = text_field(
            1,
            text_field(1, proxy)
            + text_field(3, text_field(1, text_field(1, "node_name") + text_field(2, text_field(3, node))))
            + text_field(6, program[0])
            + text_field(7, program[1]),
        )
        self.connection = socket.create_connection((agent.host, 8502), source_address=(source, 0))
        call = {
            ":method": "POST",
            ":scheme": "http",
            ":authority": "x",
            ":path": "/envoy.service.discovery.v3.AggregatedDiscoveryService/DeltaAggregatedResources",
            "content-type": "application/grpc",
        }
        call |= {"x-consul-token": token} if token else {}
        window = struct.pack(">I", 1 << 30)
        self.connection.sendall(
            PREFACE + frame(SETTINGS, 0, 0, b"\0\4" + window) + frame(WINDOW_UPDATE, 0, 0, window) + headers(call)
        )
        self.ask("clusters")
        threading.Thread(target=self.follow, daemon=True).start()

    def ask(self, kind, names=(), dropped=(), nonce=b""):
        listed = b"".join(text_field(3, it) for it in names) + b"".join(text_field(4, it) for it in dropped)
        request = message(self.node + text_field(2, URLS[kind]) + listed + text_field(6, nonce))
        self.connection.sendall(b"".join(data(request[at : at + 16384]) for at in range(0, len(request), 16384)))

    def frames(self):
        return frames(self.connection)

    def follow(self):
        body = b""
        try:
            for kind, _, payload in self.frames():
                body += payload * (kind == DATA)
                while len(body) >= (end := 5 + int.from_bytes(body[1:5], "big")):
                    self.take(list(fields_of(body[5:end])))
                    body = body[end:]
        except ConnectionError:
            pass  # The agent was stopped.

    def take(self, response):
        kind = next(kind for kind, url in URLS.items() if url.encode() == dict(response)[4])
        sent = {
            it[3].decode(): decode(".google.protobuf.Any", it[2])
            for it in (dict(fields_of(it)) for number, it in response if number == 2)
        }
        is_first = not self.received
        self.received.append((kind, sorted(sent)))
        setattr(
            self,
            kind,
            {name: it for name, it in {**getattr(self, kind), **sent}.items() if (6, name.encode()) not in response},
        )
        if kind == "clusters":
            self.want("endpoints", {name for name, it in self.clusters.items() if "eds_cluster_config" in it})
        if kind == "listeners":
            self.want("routes", set(find(self.listeners, "route_config_name")))
        self.ask(kind, nonce=dict(response)[5])
        if is_first:
            self.ask("listeners")

    def want(self, kind, names):
        before, self.wanted[kind] = self.wanted[kind], names
        setattr(self, kind, {name: it for name, it in getattr(self, kind).items() if name in names})
        if names != before:
            self.ask(kind, names - before, before - names)

    def cluster(self, start):
        """The cluster whose name begins so, after the hash of overrides; empty if there is none."""
        return named(self.clusters, start)

    def ports(self, start):
        """The ports of that cluster's endpoints."""
        return sorted(find(named(self.endpoints, start), "port_value"))

    def listener(self, start):
        return named(self.listeners, start)

    def filters(self, start):
        return [it["name"].split(".")[-1] for filters in find(self.listener(start), "filters") for it in filters]

    def expect(self, what, condition):
        check(
            until(condition),
            what,
            {kind: getattr(self, kind) if kind == "routes" else sorted(getattr(self, kind)) for kind in TYPES},
        )


def named(resources, start):
    return next((it for name, it in resources.items() if re.sub("^[0-9a-f]{8}~", "", name).startswith(start)), {})
