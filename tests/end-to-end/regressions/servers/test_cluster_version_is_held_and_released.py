"""An operator holds the cluster version for a rollback, and releases it again."""

ENTRY = {"Kind": "service-defaults", "Name": "web", "MaxRequestHeadersKB": 96}


def test_cluster_version_is_held_and_released(agent):
    def run_cluster_version(*flags):
        result = agent.run_cli("operator", "cluster-version", *flags)
        return result.out + result.err

    agent.put("/v1/config", ENTRY).require_ok()
    assert '"web" (MaxRequestHeadersKB)' in run_cluster_version("-hold=0"), "a stored field prevents the hold"
    assert "must be a cluster version" in run_cluster_version("-hold=consul"), "the version must be a number"
    assert "must be a cluster version" in run_cluster_version("-hold=1.0"), "Praetor's version is no Consul release"
    assert "Features: those of Consul 1.22" in run_cluster_version("-hold=1.22.1"), "Consul 1.22 has the field"
    for release, exit_code in ("1.22.1", 0), ("1.21.5", 2), ("latest", 1):
        result = agent.run_cli("operator", "downgrade-check", f"-consul={release}")
        assert result.returncode == exit_code, f"the check for {release} gives {result}"

    agent.put("/v1/config", {"Kind": "service-defaults", "Name": "web"}).require_ok()
    assert "Cluster version: 0 (held)" in run_cluster_version("-hold=0"), "the version is held"
    assert "an operator holds" in agent.put("/v1/config", ENTRY).text, "the field is rejected"
    assert "cluster-version -release" in agent.run_cli("status").out, "status reports the hold"

    assert "Cluster version: 0" not in run_cluster_version("-release"), "the version rises"
    agent.put("/v1/config", ENTRY).require_ok()
