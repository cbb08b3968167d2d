"""Connects two clusters by WAN federation or by peering."""

from harness.agents import CONNECTION_ERRORS
from harness.waiting import wait_until
from traffic.wire import Target, build_tls_context


def start_two_datacenters(mesh):
    primary = mesh.start_agent("dc1", primary_datacenter="dc1")
    secondary = mesh.start_agent(
        "dc2", primary_datacenter="dc1", retry_join_wan=[primary.address], retry_interval_wan="1s"
    )
    mesh.wait_for_value(lambda: primary.get("/v1/catalog/nodes?dc=dc2").status, 200, "dc1 reaches dc2")
    return primary, secondary


def establish_peering(west, east):
    """West dials east. Each cluster names its peer after the peer's datacenter."""
    token = _post_until_accepted(east, "/v1/peering/token", {"PeerName": west.datacenter}).json["PeeringToken"]
    _post_until_accepted(west, "/v1/peering/establish", {"PeerName": east.datacenter, "PeeringToken": token})
    path = f"/v1/peering/{east.datacenter}"
    west.mesh.wait_for_value(lambda: west.manage("GET", path)["State"], "ACTIVE", "the peering is active", seconds=60)


def _post_until_accepted(agent, path, body):
    return wait_until(
        lambda: agent.request("POST", path, body, agent.management_headers).require_ok(),
        f"{agent.name} accepts POST {path}",
        retry_on=(AssertionError, *CONNECTION_ERRORS),
    )


def call_exported_api(west, east, address, name="web"):
    """Returns a Target that asks the mesh gateway at the address for east's service api, as a service of west.

    Wait for this Target before you use a sidecar. After five failures, a sidecar ejects the gateway for 30 seconds.
    """
    sni = f"api.default.default.{west.datacenter}.external.{east.domain}"
    return Target((address, 8443), tls=build_tls_context(pair=west.save_leaf(name)), sni=sni)
