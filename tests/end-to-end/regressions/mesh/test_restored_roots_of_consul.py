"""A restored snapshot of Consul replaces the agent's own CA: its roots are served without their keys, and sign the
next leaf (tests/support/surface/core.tsv).
"""

from harness.files import REPOSITORY
from harness.waiting import wait_until


def test_restored_roots_of_consul(agent):
    own = agent.get("/v1/agent/connect/ca/leaf/web")
    assert own.status == 200 and "PRIVATE KEY" in own.json["PrivateKeyPEM"], "a new cluster signs leaves"

    restored = agent.run_cli("snapshot", "restore", f"{REPOSITORY}/tests/end-to-end/go-partner/captures/full.snap")
    roots = agent.get("/v1/connect/ca/roots")
    assert roots.status == 200 and [roots.json["ActiveRootID"]] == [
        it["ID"] for it in roots.json["Roots"] if it["Active"]
    ], f"one root is active: {restored}"
    assert "PRIVATE KEY" not in roots.text, "no key is shown"
    assert roots.json["TrustDomain"] not in own.json["ServiceURI"], "the snapshot has another trust domain"
    wait_until(
        lambda: roots.json["TrustDomain"] in agent.get("/v1/agent/connect/ca/leaf/web").text,
        "the leaf is replaced by one of that trust domain",
    )

    wait_until(
        lambda: agent.get("/v1/agent/connect/ca/roots").text == roots.text, "the agent's cache has the same roots"
    )
    assert agent.get("/v1/agent/connect/ca/roots").headers.get("X-Cache") == "HIT", (
        "the agent uses its cache even without ?cached"
    )
    chain = "".join(root["RootCert"] + "".join(root["IntermediateCerts"] or []) for root in roots.json["Roots"])
    assert agent.get("/v1/connect/ca/roots?pem=true").text == chain, "?pem gives each root with its intermediates"
    assert agent.get("/v1/connect/ca/roots?pem=x").status == 400, "?pem takes only a truth value"
