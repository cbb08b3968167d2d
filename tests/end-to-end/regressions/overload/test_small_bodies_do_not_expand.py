"""Bug: small bodies took gigabytes, by empty records or by a long name above many elements."""


def test_small_bodies_do_not_expand(agent):
    for record in "{}", "null", "[]":
        got = agent.put(
            "/v1/catalog/register", '{"Node":"x","Address":"x","Checks":[' + ",".join([record] * 300_000) + "]}"
        )
        assert got.status == 413, f"300,000 times {record} are not decoded"
    got = agent.put(
        "/v1/config", {"Kind": "service-resolver", "Name": "web", "Failover": {"k" * 5000: {"Targets": [1] * 5000}}}
    )
    assert got.status == 400 and len(got.body) < 300_000, (
        f"errors do not repeat a long key for each element: {len(got.body)}"
    )
    got = agent.put("/v1/agent/service/register", {"Name": "web", "ID": "w" * 100_000, "Checks": [{"TTL": "1m"}] * 100})
    assert got.status == 400 and "would repeat" in got.text, "checks do not repeat a long ID"
    got = agent.request(
        "POST",
        "/v1/query",
        {
            "Name": "w" * 10_000,
            "Template": {"Type": "name_prefix_match"},
            "Service": {"Service": "${" + "name.prefix+" * 200 + "1}"},
        },
    )
    assert "so many expressions" in got.text, "one expression does not repeat a long name"
    assert "separator is longer" in agent.get("/v1/kv/?keys&separator=" + "ab" * 200).text, (
        "keys are not searched for a long separator"
    )
    got = agent.put("/v1/kv/braces", "{" * 500_000)
    assert got.status == 200, "the value of a key counts only with its length"
