"""Creates a token for each ACL policy in the guides, and the tokens of `gateway token` and `services token`.

Expected: the servers never get the private key of `gateway token api`. An `inline-certificate` that an operator has
written by hand is readable only for the tokens that need the `mesh` resource.
"""

import re
from pathlib import Path

from harness.acl import AclAgent, build_acl_config, build_token_header
from harness.mesh import write_config_entry
from harness.pki import issue_certificate
from harness.teams import create_team

GUIDES = Path(__file__).parents[4] / "docs" / "howto"
POLICY = re.compile(r"acl policy create -name (\S+) -rules (?:'(.*?)'|- <<'END'\n(.*?)\n *END)", re.S)

# A mesh gateway needs mesh:write. An API gateway reads its certificates, and the replication copies them.
NEED_MESH = {"federate-through-gateways/gateway", "federate-through-gateways/replication", "api", "mesh"}


def issue(name):
    """Returns the certificate and the private key."""
    pem = issue_certificate(name, f"{name}.test", f"subjectAltName=DNS:{name}.test")
    return pem, Path(f"{name}.key").read_text()


def test_policies_of_the_guides_read_no_private_key():
    agent = AclAgent(config=build_acl_config())
    certificate, inline_key = issue("inline")
    write_config_entry(agent, "inline-certificate", "by-hand", Certificate=certificate, PrivateKey=inline_key)
    _, gateway_key = issue("shop")

    def create_secret(*arguments):
        result = agent.run_root_cli(*arguments, "-node", agent.node)
        assert result.returncode == 0, result.err
        return {"SecretID": result.out.strip()}

    api_flags = ("-service", "web", "-cert", "shop.pem", "-key", "shop.key")
    tokens = {
        "api": create_secret("gateway", "token", "api", "edge", "-port", "1", *api_flags),
        "terminating": create_secret("gateway", "token", "terminating", "exit", "-port", "2", "-service", "db"),
        "mesh": create_secret("gateway", "token", "mesh", "border", "-port", "3"),
        "service": create_secret("services", "token", "web"),
    }
    for guide in GUIDES.glob("*.md"):
        for name, quoted, block in POLICY.findall(guide.read_text()):
            tokens[f"{guide.stem}/{name}"] = agent.create_token(quoted or block)
    assert "monitor-with-prometheus/metrics" in tokens
    tokens["team"] = create_team(agent, "shop")

    def reads(key, headers):
        return any(
            key.splitlines()[1] in agent.get(path, headers=headers).text
            for path in ("/v1/config/", "/v1/config/inline-certificate", "/v1/praetor/journal?values")
        )

    assert not reads(gateway_key, agent.management_headers)
    assert {name for name, token in tokens.items() if reads(inline_key, build_token_header(token))} == NEED_MESH
