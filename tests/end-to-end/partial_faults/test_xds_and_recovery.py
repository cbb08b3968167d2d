"""One of five servers with TLS is cut off from its peers, while proxies have xDS streams at it. The fault then ends.

Expected: the server closes the stream of another node's proxy, so that new deny intentions reach that proxy through a
healthy server. It keeps the stream of its own node's proxy. After the fault, the server is used again.
"""

import itertools
import os
import ssl
import threading

from harness.acl import ROOT_TOKEN
from harness.faults import count_bytes, set_firewall
from harness.mesh import register_sidecar
from harness.waiting import wait_until
from harness.xds import ClosingEnvoy
from partial_faults.cluster import Cluster
from partial_faults.faults import cut_from_peers
from partial_faults.measurement import measure
from partial_faults.operations import build_operations, create_intention, expect_change

RECOVERY_SECONDS = 180
# Pings, probes and replication send far less than this during a few reads.
LARGE_VALUE_BYTES = 400_000


def connect_proxy(server, proxy="db-proxy", node="far"):
    tls = ssl.create_default_context(cafile="root.pem")
    tls.check_hostname = False
    tls.verify_flags &= ~ssl.VERIFY_X509_STRICT  # The certificates of the harness have no key usage.
    tls.set_alpn_protocols(["h2"])
    return ClosingEnvoy(server, proxy, node, token=ROOT_TOKEN, tls=tls)


def has_intention(envoy, source):
    return source in str(envoy.get_listener("public_listener"))


class Dataplane:
    """The proxy of a node without an agent. It connects to the next server only when a server closes its stream."""

    def __init__(self, servers):
        proxy = {"DestinationServiceName": "db", "LocalServicePort": 80}
        service = {"Kind": "connect-proxy", "Service": "db-proxy", "Port": 20000, "Proxy": proxy}
        servers[0].manage("PUT", "/v1/catalog/register", {"Node": "far", "Address": "192.0.2.2", "Service": service})
        wait_until(lambda: servers[0].try_get("/v1/catalog/service/db-proxy?stale"), "the server knows the proxy")
        self._lock = threading.Lock()
        self._servers = itertools.cycle(servers)
        self.envoy = connect_proxy(next(self._servers))

    def has_intention(self, source):
        with self._lock:
            if self.envoy.is_closed:
                self.envoy = connect_proxy(next(self._servers))
        return has_intention(self.envoy, source)


def is_used_by_remote(cluster):
    """Whether the faulty server responds to any of 20 stale reads from the other datacenter."""

    def read():
        for _ in range(20):
            cluster.remote.manage("GET", "/v1/kv/large?dc=dc1&stale")

    replies = f"ip saddr {cluster.faulty.address} tcp sport 8300 ip daddr {cluster.remote.address}"
    return count_bytes(replies, read) >= LARGE_VALUE_BYTES


def test_proxy_leaves_the_faulty_server_which_is_used_again_after_the_fault(small_disk, record_property):
    cluster = Cluster("follower", small_disk, count=5, has_tls=True)
    faulty, source = cluster.faulty, cluster.healthy[0]
    source.manage("PUT", "/v1/kv/large", os.urandom(LARGE_VALUE_BYTES))
    operations = build_operations(cluster)
    dataplane = Dataplane(cluster.servers)
    first_stream = dataplane.envoy
    operations["xDS"] = expect_change(lambda name: create_intention(source, name, "deny"), dataplane.has_intention)
    own_stream = connect_proxy(faulty, register_sidecar(faulty, "local"), node="")
    own_stream.wait_until(lambda: own_stream.listeners, "the server configures the proxy of its own node")

    def begin_fault(cluster):
        assert not first_stream.is_closed, "the proxy is still at the server that gets the fault"
        cut_from_peers(cluster)

    assert is_used_by_remote(cluster), "the other datacenter uses the server before the fault"
    measurement = measure(cluster, operations, begin_fault)
    record_property("row", ("`cut`, follower, with TLS and five servers", measurement.percentages))
    assert first_stream.is_closed, "the faulty server closes the stream of another node's proxy"
    assert not own_stream.is_closed, "the faulty server keeps the stream of its own node's proxy"
    measurement.assert_success()
    assert not is_used_by_remote(cluster), "the other datacenter avoids the faulty server"

    set_firewall()
    wait_until(
        lambda: is_used_by_remote(cluster),
        "the other datacenter uses the server again",
        seconds=RECOVERY_SECONDS,
        pause=3,
    )
    new_stream = connect_proxy(faulty)
    new_stream.wait_until(lambda: new_stream.listeners, "the server configures the proxy of another node again")
    create_intention(source, "after-the-fault", "deny").require_ok()
    new_stream.wait_until(lambda: has_intention(new_stream, "after-the-fault"), "the new stream gets a deny intention")
