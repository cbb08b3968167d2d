"""Registering a service again removed it, kept the old kind of a check, or with replace-existing-checks removed
those without an ID.

Expected: the same ID is replaced, others stay, unless they are to be replaced; a rejected registration changes
nothing.

https://github.com/hashicorp/consul/issues/216
https://github.com/hashicorp/consul/issues/354
https://github.com/hashicorp/consul/pull/4905
https://github.com/hashicorp/consul/pull/6794
https://github.com/hashicorp/consul/issues/3803
"""

from harness.waiting import wait_until


def build_ttl_check(**more):
    return {"TTL": "1h", "Status": "passing", **more}


def test_registering_again_with_other_checks(agent):
    def register(checks, more=""):
        return agent.put("/v1/agent/service/register" + more, {"Name": "web", "Port": 1, "Checks": checks})

    def read_check_types():
        return {c["CheckID"]: c["Type"] for c in agent.get("/v1/agent/checks").json.values()}

    register([build_ttl_check(), build_ttl_check(CheckID="own")])
    register([build_ttl_check(), build_ttl_check(CheckID="own")])
    assert read_check_types() == {"service:web:1": "ttl", "own": "ttl"}, "repeating a registration changes no check"
    register([{"TCP": f"{agent.address}:8500", "Interval": "1s", "CheckID": "own"}])
    assert read_check_types() == {"service:web:1": "ttl", "own": "tcp"}, (
        "a check of another type replaces the check with its ID, and the other checks stay"
    )
    wait_until(lambda: agent.get("/v1/agent/checks").json["own"]["Status"] == "passing", "the new TCP check runs")
    before = (agent.get("/v1/agent/services").json, read_check_types())
    for wrong in ([{"CheckID": "own"}], [{"TTL": "x"}], [{"TTL": "1h", "Interval": "1s"}]):
        assert register(wrong).status == 400 and (agent.get("/v1/agent/services").json, read_check_types()) == before, (
            f"{wrong} is rejected and changes nothing: {read_check_types()}"
        )
    register([build_ttl_check(), build_ttl_check(Name="second")], "?replace-existing-checks")
    assert read_check_types() == {"service:web:1": "ttl", "service:web:2": "ttl"}, (
        "replace-existing-checks keeps those without an ID"
    )
    register([build_ttl_check()], "?replace-existing-checks=true")
    assert "service:web:2" not in read_check_types() and len(read_check_types()) == 1, (
        "replace-existing-checks removes the checks that the registration lacks"
    )
    wait_until(
        lambda: len(agent.get("/v1/health/checks/web").json) == 1,
        "the catalog has only the remaining check",
        show=lambda: agent.get("/v1/health/checks/web"),
    )
