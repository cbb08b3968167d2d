"""Simulated pods with transparent proxies."""

import asyncio
import contextlib
import random

from harness.protobuf import decode_fields
from harness.xds import URLS, ClosingEnvoy
from overload.agents import build_proxy
from overload.clients import call_once


class Sidecar(ClosingEnvoy):
    """Keeps only the names of its resources."""

    def apply_response(self, response):
        kind = next(kind for kind, url in URLS.items() if url.encode() == dict(response)[4])
        getattr(self, kind).update({dict(decode_fields(it))[3].decode(): {} for number, it in response if number == 2})
        self.send_request(kind, nonce=dict(response)[5])
        if kind == "clusters":
            self.subscribe("endpoints", {it for it in self.clusters if ".internal." in it})
        if not self.received:
            self.send_request("listeners")
        self.received.append(kind)


async def register_pod(server, pod):
    """Registers a pod with a transparent proxy as consul-k8s does. Two pods share a service."""
    name, id = f"s{pod // 2}", f"p{pod}"
    addresses = {
        "Address": f"10.245.{pod // 250}.{pod % 250 + 1}",
        "TaggedAddresses": {"virtual": {"Address": f"10.97.0.{pod // 2 + 1}", "Port": 80}},
    }
    proxy = build_proxy(name, Mode="transparent", DestinationServiceID=id, LocalServicePort=8080)
    for service in {"ID": id, "Service": name, "Port": 8080}, {"ID": f"{id}-proxy", **proxy}:
        ready = {"CheckID": service["ID"], "Name": "ready", "Status": "passing", "ServiceID": service["ID"]}
        body = {"Node": f"w{pod % 10}", "Address": "10.0.0.1", "Service": addresses | service, "Check": ready}
        await call_once(server, "PUT", "/v1/catalog/register", body, timeout=10)


async def keep_connected(server, pod, sidecars):
    """Reconnects after a growing pause. `sidecars[pod]` is None while the pod has no stream."""
    source = f"127.9.{3 + pod // 250}.{pod % 250 + 1}"
    for attempt in range(30):
        with contextlib.suppress(OSError):
            sidecars[pod] = await asyncio.to_thread(Sidecar, server, f"p{pod}-proxy", f"w{pod % 10}", source=source)
            while not sidecars[pod].is_closed:
                await asyncio.sleep(0.2)
        sidecars[pod] = None
        await asyncio.sleep(min(1.5**attempt, 20) * (1 + random.random()))
