"""https://github.com/hashicorp/vault/issues/11611 , https://github.com/hashicorp/vault/issues/9912 , https://github.com/hashicorp/vault-plugin-auth-jwt/issues/294 ,
https://github.com/istio-ecosystem/authservice/issues/110 , https://github.com/jsonwebtoken/jsonwebtoken.github.io/issues/578 ,
https://github.com/sebadob/rauthy/issues/1123 , and issues 977 and 1150 of https://github.com/AzureAD/azure-activedirectory-identitymodel-extensions-for-dotnet
Providers rotate their keys, and publish them in forms that libraries refuse. Expected: each key that Go reads verifies, and no other key of a set prevents it.
"""

# full: it makes several keys and signs some sixty tokens with openssl.
import base64

from acl import *
from peers import *

KEYS, sets = temp(), {}


def openssl(*arguments, input=b""):
    return subprocess.run(["openssl", *arguments], input=input, cwd=KEYS, capture_output=True, check=True).stdout


def encode(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def rsa(name, bits, prefix=b""):
    openssl("genrsa", "-out", name, str(bits))
    modulus = int(openssl("rsa", "-in", name, "-noout", "-modulus").split(b"=")[1], 16)
    return {
        "kty": "RSA",
        "kid": name,
        "e": "AQAB",
        "n": encode(prefix + modulus.to_bytes((modulus.bit_length() + 7) // 8, "big")),
    }


def elliptic(name, size):
    openssl("genpkey", "-algorithm", "EC", "-pkeyopt", f"ec_paramgen_curve:{name}", "-out", name)
    point = openssl("pkey", "-in", name, "-pubout", "-outform", "DER")[-2 * size :]
    return {"kty": "EC", "kid": name, "crv": name, "x": encode(point[:size]), "y": encode(point[size:])}


def jwt(key, algorithm="RS256"):
    signed = ".".join(
        encode(json.dumps(it).encode()) for it in ({"alg": algorithm, "kid": key}, {"nbf": 1, "exp": 4_000_000_000})
    )
    padding = ("-sigopt", "rsa_padding_mode:pss", "-sigopt", "rsa_pss_saltlen:digest") if algorithm[0] == "P" else ()
    signature = openssl("dgst", f"-sha{algorithm[2:]}", "-sign", key, *padding, input=signed.encode())
    if algorithm[0] == "E":
        numbers = re.findall(rb"INTEGER +:(\w+)", openssl("asn1parse", "-inform", "DER", input=signature))
        signature = b"".join(int(it, 16).to_bytes((int(key[2:]) + 7) // 8, "big") for it in numbers)
    return f"{signed}.{encode(signature)}"


def method(name, path, *keys):
    sets[f"/{path}"] = {"keys": keys}
    definition = {"Name": name, "Type": "jwt", "Config": {"JWKSURL": f"http://{address(1)}:8080/{path}"}}
    if a.get(f"/v1/acl/auth-method/{name}", headers=ROOT).status == 200:
        return a.manage("PUT", f"/v1/acl/auth-method/{name}", definition)
    a.manage("PUT", "/v1/acl/auth-method", definition)
    a.manage("PUT", "/v1/acl/binding-rule", {"AuthMethod": name, "BindType": "service", "BindName": "web"})


def login(name, token):
    return a.request("POST", "/v1/acl/login", {"AuthMethod": name, "BearerToken": token})


def accepts(name, token, what):
    got = login(name, token)
    check(got.status == 200, what, got)


def refuses(name, token, what):
    got = login(name, token)
    check(got.status != 200 and "signature" in got.text, what, got)


web(lambda request: (200, sets[request.path], ("Cache-Control", "max-age=604800")), (address(1), 8080))
a = AclAgent(config=acl_config())
first, curves = rsa("first", 2048, prefix=b"\0"), [elliptic("P-256", 32), elliptic("P-384", 48), elliptic("P-521", 66)]
method("rotating", "old", first)
for algorithm in "RS256", "RS384", "RS512", "PS256", "PS384", "PS512":
    accepts("rotating", jwt("first", algorithm), f"977: {algorithm} with a zero before the modulus")
sets["/old"] = {"keys": [first, curves[0]]}
accepts("rotating", jwt("P-256", "ES256"), "11611, 110: a new key is fetched although the set may be cached for a week")
method("rotating", "new", curves[1])
accepts("rotating", jwt("P-384", "ES384"), "9912: a changed URL is used at once")
refuses("rotating", jwt("first"), "9912: and the keys of the old URL are not")

method(
    "sizes",
    "sizes",
    rsa("small", 1024),
    rsa("odd", 2028),
    *curves,
    {**first, "x5c": ["bm8gY2VydGlmaWNhdGU="], "key_ops": ["verify"], "use": "sig", "alg": "RS256"},
)
accepts("sizes", jwt("small"), "578: a key of 1024 bits")
accepts("sizes", jwt("odd"), "1123: a key of 2028 bits")
accepts("sizes", jwt("P-521", "ES512"), "a key on P-521")
accepts("sizes", jwt("first"), "1150, 294: the numbers of a key count, not its certificate")
refuses("sizes", jwt("first", "PS256"), "a key is used only for its algorithm")
refuses("sizes", jwt("P-384", "ES256"), "and a curve only with its hash")
for token in jwt("first"), jwt("P-256", "ES256"):
    for signature in b"", b"\0", bytes(64), bytes(256), b"\xff" * 256, bytes(5000):
        refuses(
            "sizes", f"{token.rsplit('.', 1)[0]}.{encode(signature)}", f"a wrong signature of {len(signature)} bytes"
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
    method(f"broken{number}", f"broken{number}", broken, first, curves[0])
    for token in jwt("first"), jwt("P-256", "ES256"):
        accepts(f"broken{number}", token, f"the other keys work beside {str(broken)[:70]}")
check("this is a bug" not in a.output(), "the log has no unexpected exception", a.output()[-1500:])
done()
