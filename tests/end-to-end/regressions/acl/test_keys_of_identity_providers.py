"""https://github.com/sebadob/rauthy/issues/1123 , and issues 977 and 1150 of
https://github.com/AzureAD/azure-activedirectory-identitymodel-extensions-for-dotnet Providers rotate their keys, and
publish them in forms that libraries reject.

Expected: each key that Go reads verifies, and no other key of a set prevents it.

https://github.com/hashicorp/vault/issues/11611
https://github.com/hashicorp/vault/issues/9912
https://github.com/hashicorp/vault-plugin-auth-jwt/issues/294
https://github.com/istio-ecosystem/authservice/issues/110
https://github.com/jsonwebtoken/jsonwebtoken.github.io/issues/578
"""

import base64
import json
import re
import subprocess

import pytest

from harness.acl import ROOT, AclAgent, build_acl_config
from harness.hosts import get_address
from harness.web import serve_http


def encode(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


@pytest.mark.full(reason="it makes several keys and signs some sixty tokens with openssl")
def test_keys_of_identity_providers():
    sets = {}

    def run_openssl(*arguments, input=b""):
        return subprocess.run(["openssl", *arguments], input=input, capture_output=True, check=True).stdout

    def create_rsa_key(name, bits, prefix=b""):
        run_openssl("genrsa", "-out", name, str(bits))
        modulus = int(run_openssl("rsa", "-in", name, "-noout", "-modulus").split(b"=")[1], 16)
        return {
            "kty": "RSA",
            "kid": name,
            "e": "AQAB",
            "n": encode(prefix + modulus.to_bytes((modulus.bit_length() + 7) // 8, "big")),
        }

    def create_ec_key(name, size):
        run_openssl("genpkey", "-algorithm", "EC", "-pkeyopt", f"ec_paramgen_curve:{name}", "-out", name)
        point = run_openssl("pkey", "-in", name, "-pubout", "-outform", "DER")[-2 * size :]
        return {"kty": "EC", "kid": name, "crv": name, "x": encode(point[:size]), "y": encode(point[size:])}

    def sign_jwt(key, algorithm="RS256"):
        signed = ".".join(
            encode(json.dumps(it).encode()) for it in ({"alg": algorithm, "kid": key}, {"nbf": 1, "exp": 4_000_000_000})
        )
        padding = (
            ("-sigopt", "rsa_padding_mode:pss", "-sigopt", "rsa_pss_saltlen:digest") if algorithm[0] == "P" else ()
        )
        signature = run_openssl("dgst", f"-sha{algorithm[2:]}", "-sign", key, *padding, input=signed.encode())
        if algorithm[0] == "E":
            numbers = re.findall(rb"INTEGER +:(\w+)", run_openssl("asn1parse", "-inform", "DER", input=signature))
            signature = b"".join(int(it, 16).to_bytes((int(key[2:]) + 7) // 8, "big") for it in numbers)
        return f"{signed}.{encode(signature)}"

    def write_auth_method(name, path, *keys):
        sets[f"/{path}"] = {"keys": keys}
        definition = {"Name": name, "Type": "jwt", "Config": {"JWKSURL": f"http://{get_address(1)}:8080/{path}"}}
        if agent.get(f"/v1/acl/auth-method/{name}", headers=ROOT).status == 200:
            return agent.manage("PUT", f"/v1/acl/auth-method/{name}", definition)
        agent.manage("PUT", "/v1/acl/auth-method", definition)
        agent.manage("PUT", "/v1/acl/binding-rule", {"AuthMethod": name, "BindType": "service", "BindName": "web"})

    def login(name, token):
        return agent.request("POST", "/v1/acl/login", {"AuthMethod": name, "BearerToken": token})

    def assert_accepted(name, token, what):
        got = login(name, token)
        assert got.status == 200, what

    def assert_rejected(name, token, what):
        got = login(name, token)
        assert got.status != 200 and "signature" in got.text, what

    serve_http(lambda request: (200, sets[request.path], ("Cache-Control", "max-age=604800")), (get_address(1), 8080))
    agent = AclAgent(config=build_acl_config())
    first, curves = (
        create_rsa_key("first", 2048, prefix=b"\0"),
        [create_ec_key("P-256", 32), create_ec_key("P-384", 48), create_ec_key("P-521", 66)],
    )
    write_auth_method("rotating", "old", first)
    for algorithm in "RS256", "RS384", "RS512", "PS256", "PS384", "PS512":
        assert_accepted(
            "rotating", sign_jwt("first", algorithm), f"#977: {algorithm} works with a zero before the modulus"
        )
    sets["/old"] = {"keys": [first, curves[0]]}
    assert_accepted(
        "rotating",
        sign_jwt("P-256", "ES256"),
        "#11611, #110: a new key is fetched although the set may be cached for a week",
    )
    write_auth_method("rotating", "new", curves[1])
    assert_accepted("rotating", sign_jwt("P-384", "ES384"), "#9912: a changed URL is used at once")
    assert_rejected("rotating", sign_jwt("first"), "#9912: the keys of the old URL are rejected")

    write_auth_method(
        "sizes",
        "sizes",
        create_rsa_key("small", 1024),
        create_rsa_key("odd", 2028),
        *curves,
        {**first, "x5c": ["bm8gY2VydGlmaWNhdGU="], "key_ops": ["verify"], "use": "sig", "alg": "RS256"},
    )
    assert_accepted("sizes", sign_jwt("small"), "#578: a key of 1024 bits works")
    assert_accepted("sizes", sign_jwt("odd"), "#1123: a key of 2028 bits works")
    assert_accepted("sizes", sign_jwt("P-521", "ES512"), "a key on P-521 works")
    assert_accepted("sizes", sign_jwt("first"), "#1150, #294: the numbers of a key count, not its certificate")
    assert_rejected("sizes", sign_jwt("first", "PS256"), "a key is used only for its algorithm")
    assert_rejected("sizes", sign_jwt("P-384", "ES256"), "a curve is used only with its hash")
    for token in sign_jwt("first"), sign_jwt("P-256", "ES256"):
        for signature in b"", b"\0", bytes(64), bytes(256), b"\xff" * 256, bytes(5000):
            assert_rejected(
                "sizes",
                f"{token.rsplit('.', 1)[0]}.{encode(signature)}",
                f"a wrong signature of {len(signature)} bytes is rejected",
            )

    unnamed, point = {**first, "kid": ""}, {**curves[0], "kid": ""}
    for number, broken in enumerate(
        [
            None,
            5,
            {},
            {"kty": "oct", "k": "c2VjcmV0"},
            {"kty": "OKP", "crv": "Ed25519", "x": encode(bytes(32))},
            {**unnamed, "n": ""},
            {**unnamed, "n": "AA"},
            {**unnamed, "n": "AQ"},
            {**unnamed, "n": None},
            {**unnamed, "n": "***"},
            {**unnamed, "e": "AA"},
            {**unnamed, "e": 65537},
            {**unnamed, "n": encode(b"\xff" * 5000)},
            {**point, "x": point["y"]},
            {**point, "x": "AQ"},
            {**point, "y": ""},
            {**point, "crv": "P-384"},
            {**point, "crv": "secp256k1"},
            {**point, "x": encode(b"\1" * 99)},
        ]
    ):
        write_auth_method(f"broken{number}", f"broken{number}", broken, first, curves[0])
        for token in sign_jwt("first"), sign_jwt("P-256", "ES256"):
            assert_accepted(f"broken{number}", token, f"the other keys work beside {str(broken)[:70]}")
    assert "this is a bug" not in agent.read_log(), "the log has no unexpected exception"
