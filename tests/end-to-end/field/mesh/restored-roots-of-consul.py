"""A restored snapshot of Consul replaces the agent's own authority: its roots are served without their keys, and sign the next leaf (tests/support/surface/core.tsv)."""

from field import *

a = Agent()
own = a.get("/v1/agent/connect/ca/leaf/web")
check(own.status == 200 and "PRIVATE KEY" in own.json["PrivateKeyPEM"], "a new cluster signs leaves", own.status)

restored = a.cli("snapshot", "restore", f"{REPOSITORY}/tests/end-to-end/peer/captures/full.snap")
roots = a.get("/v1/connect/ca/roots")
check(
    roots.status == 200 and [roots.json["ActiveRootID"]] == [it["ID"] for it in roots.json["Roots"] if it["Active"]],
    "one root is active",
    (restored, roots),
)
check("PRIVATE KEY" not in roots.text, "no key is shown")
check(roots.json["TrustDomain"] not in own.json["ServiceURI"], "the snapshot has another trust domain")
check(
    until(lambda: roots.json["TrustDomain"] in a.get("/v1/agent/connect/ca/leaf/web").text),
    "the leaf is replaced by one of that trust domain",
)

check(until(lambda: a.get("/v1/agent/connect/ca/roots").text == roots.text), "the agent's cache has the same roots")
check(a.get("/v1/agent/connect/ca/roots").headers.get("X-Cache") == "HIT", "it answers without ?cached")
chain = "".join(root["RootCert"] + "".join(root["IntermediateCerts"] or []) for root in roots.json["Roots"])
check(a.get("/v1/connect/ca/roots?pem=true").text == chain, "?pem gives each root with its intermediates")
check(a.get("/v1/connect/ca/roots?pem=x").status == 400, "?pem takes only a truth value")
done()
