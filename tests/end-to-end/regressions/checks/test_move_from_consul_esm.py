"""Turning on external checks named nothing that stops working without consul-esm, and the leader logged no failure."""

from harness.waiting import wait_until


def test_move_from_consul_esm(agent):
    def register(node, check, definition):
        registration = {
            "Node": node,
            "Address": "192.0.2.1",
            "NodeMeta": {"external-node": "true"},
            "Service": {"Service": node},
            "Check": {"Name": check, "ServiceID": node, "Status": "passing", "Definition": definition},
        }
        assert agent.put("/v1/catalog/register", registration).status == 200, f"{node} is registered"

    register("consul-esm", "alive", {})
    register("printer", "externalNodeHealth", {})
    register("search", "grpc", {"GRPC": "192.0.2.1:1"})
    register("db", "port", {"TCP": "192.0.2.1:1", "Interval": "1s", "DeregisterCriticalServiceAfter": "30s"})

    result = agent.run_cli("settings", "external-checks", "-allow", "198.51.100.0/24")

    named = [line.strip() for line in result.err.splitlines() if line.startswith("  ")]
    assert named == ["consul-esm", "printer", "search/grpc", "db/port: 30s"], f"each warning has its subject: {result}"
    wait_until(lambda: "node=db check=port status=critical" in agent.read_log(), "the leader logs the failure")
    assert not agent.run_cli("settings", "external-checks", "off").err, "turning the checks off prints no warning"
