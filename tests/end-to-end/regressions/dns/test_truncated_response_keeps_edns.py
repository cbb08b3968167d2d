"""The response to a query with an OPT record must have an OPT record (RFC 6891, section 6.1.1). Otherwise
systemd-resolved concludes that the server lacks EDNS, and limits later responses to 512 bytes.

Expected: truncated responses have an OPT record too.

https://github.com/tailscale/tailscale/issues/3639
https://github.com/dns-violations/dns-violations/issues/62
"""


def test_truncated_response_keeps_edns(agent):
    for i in range(100):
        agent.put(
            "/v1/catalog/register",
            {"Node": f"some-node-{i:03}", "Address": f"10.1.1.{i}", "Service": {"Service": "web", "Port": 80}},
        )
    for buffer in (512, 1232):
        for kind in ("A", "SRV"):
            out = agent.dig("+notcp", "+ignore", f"+bufsize={buffer}", "web.service.consul", kind)
            assert "OPT PSEUDOSECTION" in out, (
                f"the {kind} response for a buffer of {buffer} bytes has an OPT record: {out[:300]}"
            )
