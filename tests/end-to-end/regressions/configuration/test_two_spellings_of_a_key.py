"""A write is rejected if its untyped settings give one key two spellings with different values."""

from harness.acl import ROOT, AclAgent, build_acl_config


def test_two_spellings_of_a_key():
    agent = AclAgent(config=build_acl_config())
    lua = {"ProxyType": "connect-proxy", "Listener": "inbound", "Script": "a", "script": "b"}
    extensions = [{"Name": "builtin/lua", "Arguments": lua}]
    for request, body in {
        "PUT /v1/config": {"Kind": "service-defaults", "Name": "web", "EnvoyExtensions": extensions},
        "PUT /v1/acl/auth-method": {"Name": "a", "Type": "jwt", "Config": {"BoundIssuer": "a", "boundissuer": ""}},
        "POST /v1/discovery-chain/web": {"OverrideProtocol": "tcp", "override_protocol": "http"},
    }.items():
        response = agent.request(*request.split(), body, headers=ROOT)
        assert response.status != 200 and "is also set as" in response.text, request
