"""RFC 6891 section 6.1.1; https://github.com/tailscale/tailscale/issues/3639 (what systemd-resolved does with it), https://github.com/dns-violations/dns-violations/issues/62
A question with an OPT record must be answered with one. A resolver that gets an answer without takes the server for one that cannot
EDNS ("Using degraded feature set UDP instead of UDP+EDNS0") and from then on asks with 512 bytes, where three answers are given.
Expected: OPT in cut answers too.
"""

from field import *

a = Agent()
for i in range(100):
    a.put(
        "/v1/catalog/register",
        {"Node": f"some-node-{i:03}", "Address": f"10.1.1.{i}", "Service": {"Service": "web", "Port": 80}},
    )
for buffer in (512, 1232):
    for kind in ("A", "SRV"):
        out = a.dig("+notcp", "+ignore", f"+bufsize={buffer}", "web.service.consul", kind)
        check(
            "OPT PSEUDOSECTION" in out,
            f"{kind} with {buffer} bytes, {len(section(out, 'ANSWER'))} of 100 answers: EDNS is answered",
            out[:300],
        )
done()
