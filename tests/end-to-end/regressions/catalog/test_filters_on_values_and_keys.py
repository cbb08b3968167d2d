"""Filters that found too much, too little, or an error that does not help: names with hyphens, tags and keys with
dots, slashes and hyphens.

Expected: in quotes all of them work, in an index too; what is no expression is an error that shows where.

https://github.com/hashicorp/consul/issues/6522
https://github.com/hashicorp/consul/issues/6467
https://github.com/hashicorp/consul/issues/9170
https://github.com/hashicorp/consul/issues/9941 (open)
https://github.com/hashicorp/consul/issues/17992 (open)
https://github.com/hashicorp/consul/issues/7338
"""

from urllib.parse import quote


def test_filters_on_values_and_keys(agent):
    for node in ("pricing01", "pricing02", "host-name"):
        agent.put(
            "/v1/catalog/register",
            {
                "Node": node,
                "Address": "10.7.0.1",
                "NodeMeta": {"env": node[-2:]},
                "Check": {"CheckID": "c", "Name": "c", "ServiceID": "cell-001/api", "Status": "critical"},
                "Service": {
                    "ID": "cell-001/api",
                    "Service": "api",
                    "Tags": ["public-test.example.com/foo/bar", "v1"],
                    "Meta": {"pod-name": f"pod-{node}", "k8s_ns": "shop"},
                },
            },
        )

    def list_nodes(path, text):
        response = agent.get(f"{path}?filter={quote(text)}")
        return (
            [x["Node"]["Node"] if isinstance(x["Node"], dict) else x["Node"] for x in response.json]
            if response.status == 200
            else response
        )

    every = ["host-name", "pricing01", "pricing02"]
    for path, text, expected in (
        ("/v1/health/state/critical", "Node == pricing02", ["pricing02"]),
        ("/v1/health/state/critical", 'Node=="pricing02"', ["pricing02"]),
        ("/v1/catalog/service/api", 'Node == "host-name"', ["host-name"]),
        ("/v1/catalog/service/api", "Node == `host-name`", ["host-name"]),
        ("/v1/catalog/service/api", 'ServiceMeta["pod-name"] == "pod-host-name"', ["host-name"]),
        ("/v1/catalog/service/api", 'ServiceID == "cell-001/api" and NodeMeta.env != "01"', ["host-name", "pricing02"]),
        ("/v1/health/service/api", 'Service.Meta["pod-name"] matches "^pod-p.*1$"', ["pricing01"]),
        ("/v1/health/service/api", '"public-test.example.com/foo/bar" in Service.Tags', every),
        ("/v1/health/service/api", "v1 in Service.Tags and v2 not in Service.Tags", every),
        ("/v1/health/service/api", '"pod-name" in Service.Meta and Service.Meta is not empty', every),
        ("/v1/catalog/nodes", 'Meta.env == "me"', ["host-name"]),
    ):
        assert list_nodes(path, text) == expected, f"{path} applies the filter {text}"
    for text, where in {
        "foo": "1:4",
        "Node == host-name": "1:13",
        "Node ==": "1:8",
        "Nonsense == 1": '"Nonsense"',
        "(Node == a": "parentheses",
        'Node == "a': "Unterminated",
    }.items():
        for path in ("/v1/catalog/nodes", "/v1/agent/services"):
            response = agent.get(f"{path}?filter={quote(text)}")
            assert (
                response.status == 500 and where in response.text or "agent" in path and "Selector" in response.text
            ), f"{path} shows the position of the error in {text}"
