"""Certificates and JSON Web Tokens (JWTs) that do not come from an agent."""

import base64
import os
import shutil
import subprocess
import time

from harness.files import encode, write_file
from harness.pki import CA_EXTENSIONS, EC_KEY, issue_certificate, run_openssl


def create_certificate(name, names=None, issuer=None, rsa=False, more=()):
    """Returns the paths of a certificate and of its key. `issuer` is such a pair. Without it, the result is a root CA.

    `names` are the alternative names, such as "DNS:a,URI:b". `more` has further extensions.
    """
    if issuer:
        shutil.copy(issuer[0], "signer.pem")
        shutil.copy(issuer[1], "signer.key")
        extensions = [
            "basicConstraints=critical,CA:false",
            "subjectKeyIdentifier=hash",
            "extendedKeyUsage=serverAuth,clientAuth",
        ]
    else:
        extensions = [CA_EXTENSIONS, "keyUsage=critical,digitalSignature,keyCertSign,cRLSign"]
    if names:
        extensions.append(f"subjectAltName={names}")
    key = ("-newkey", "rsa:2048") if rsa else EC_KEY
    issue_certificate(name, name, "\n".join([*extensions, *more]), issuer and "signer", str(time.time_ns()), key)
    # The scenarios have run against Consul with keys in the traditional format, and not with PKCS #8.
    write_file(f"{name}.key", run_openssl("pkey", "-traditional", "-in", f"{name}.key"))
    return os.path.abspath(f"{name}.pem"), os.path.abspath(f"{name}.key")


def create_jwt_key(name):
    """Creates an RSA key. Returns the field JSONWebKeySet of a jwt-provider, and a function that signs claims."""
    key = f"{name}.key"
    run_openssl("genrsa", "-out", key, "2048")
    modulus = bytes.fromhex(run_openssl("rsa", "-in", key, "-noout", "-modulus").strip().split("=")[1])
    keys = {"keys": [{"kty": "RSA", "alg": "RS256", "kid": "one", "n": encode_base64url(modulus), "e": "AQAB"}]}

    def sign(**claims):
        header = encode_base64url({"alg": "RS256", "typ": "JWT", "kid": "one"})
        text = header + "." + encode_base64url({"exp": int(time.time()) + 3600, **claims})
        signature = subprocess.check_output(["openssl", "dgst", "-sha256", "-sign", key], input=text.encode())
        return text + "." + encode_base64url(signature)

    return {"Local": {"JWKS": base64.b64encode(encode(keys)).decode()}}, sign


def encode_base64url(content):
    return base64.urlsafe_b64encode(encode(content)).rstrip(b"=").decode()
