"""Public reports about the mesh's CA, with a real Vault (`eng/setup.sh other-tools`). Numbers are issues and pull
requests of hashicorp/consul.
"""

import http.client
import json
import subprocess
from pathlib import Path

import pytest

from harness.agents import Agent, Response
from harness.files import PROGRAMS, write_file
from harness.hosts import get_address
from harness.pki import CA_EXTENSIONS, issue_certificate, run_openssl
from harness.processes import Process
from harness.waiting import WAIT_SECONDS, wait_until

VAULT = f"http://{get_address(5)}:8200"
PROGRAM = f"{PROGRAMS}/vault/bin/vault"


def call_vault(path, body=None, method="POST"):
    connection = http.client.HTTPConnection(get_address(5), 8200, timeout=WAIT_SECONDS)
    connection.request(method, f"/v1/{path}", json.dumps(body or {}), {"X-Vault-Token": "root"})
    return Response(connection.getresponse())


def is_up():
    try:
        return call_vault("sys/mounts", method="GET").status == 200
    except OSError:
        return False


@pytest.mark.full(reason="it needs Vault")
def test_ca_providers_are_changed():
    flags = [f"-dev-listen-address={get_address(5)}:8200", "-dev-root-token-id=root", "-dev-no-store-token"]
    Process("vault", [PROGRAM, "server", "-dev", *flags]).start()

    def read_active_root():
        return next(it for it in agent.get("/v1/connect/ca/roots").require_ok().json["Roots"] if it["Active"])

    def is_valid(trusted):
        """Whether the active key has signed the leaf certificate of web, and the certificate `trusted` verifies it."""
        leaf = agent.get("/v1/agent/connect/ca/leaf/web")
        if leaf.status != 200:
            return False
        file = write_file("leaf", leaf.json["CertPEM"])
        verified = subprocess.run(
            [
                "openssl",
                "verify",
                "-partial_chain",
                "-CAfile",
                write_file("trusted", trusted),
                "-untrusted",
                file,
                file,
            ],
            capture_output=True,
        )
        return (
            verified.returncode == 0
            and read_active_root()["SigningKeyID"]
            in run_openssl("x509", "-noout", "-ext", "authorityKeyIdentifier", "-in", file).lower()
        )

    def change(what, provider, rotates=True, **config):
        """Proxies that have the old root, and those with the new one, accept the next leaf."""
        before = read_active_root()
        got = agent.put("/v1/connect/ca/configuration", {"Provider": provider, "Config": config})
        assert got.status == 200 and (read_active_root()["ID"] != before["ID"]) == rotates, what
        wait_until(
            lambda: is_valid(before["RootCert"]) and is_valid(read_active_root()["RootCert"]),
            f"{what}: the leaf is valid under both roots",
        )

    wait_until(is_up, "Vault starts")
    first = call_vault("auth/token/create", {"policies": ["root"]}).json["auth"]["client_token"]
    settings = {"address": VAULT, "token": first, "root_pki_path": "/root", "intermediate_pki_path": "/inter"}
    agent = Agent(config={"connect": {"ca_provider": "vault", "ca_config": settings}})
    wait_until(
        lambda: agent.get("/v1/connect/ca/roots").status == 200,
        "#6269: a cluster starts with Vault, and paths that begin with a slash",
    )
    assert is_valid(read_active_root()["RootCert"]), "#6269: the first leaf certificate is valid"
    leaf = agent.get("/v1/agent/connect/ca/leaf/web")
    assert leaf.json["CertPEM"].endswith("-----\n") and read_active_root()["RootCert"].endswith("-----\n"), (
        "#8178: certificates end with a line end"
    )
    assert len(read_active_root()["IntermediateCerts"]) == 1, "#10532: the roots have the intermediate at once"
    assert agent.get("/v1/agent/connect/ca/leaf/web?index=1").json == leaf.json, (
        "#13302: a watch that starts again gets the leaf at once"
    )

    # The token of the stored configuration ends, and the operator writes a new one into the file.
    call_vault("auth/token/revoke", {"token": first})
    agent.stop()
    agent.configure({"connect": {"ca_provider": "vault", "ca_config": {**settings, "token": "root"}}})
    agent.start()
    wait_until(
        lambda: "set-config" in agent.read_log(), "#11363, #23726: the log says why the token in the file is not used"
    )
    stored = {"Address": VAULT, "Token": "root", "RootPKIPath": "/root", "IntermediatePKIPath": "/inter"}
    change("#11363: a new token repairs the CA", "vault", rotates=False, **stored)
    before = read_active_root()
    change("#13090: a lifetime changes no root", "vault", rotates=False, **stored, LeafCertTTL="48h")
    assert read_active_root()["IntermediateCerts"] == before["IntermediateCerts"], (
        "#14564: a new lifetime changes no intermediate certificate"
    )
    change(
        "#8576: the CA moves to other mounts, with RSA",
        "vault",
        **{**stored, "RootPKIPath": "root2", "IntermediatePKIPath": "inter2"},
        PrivateKeyType="rsa",
        PrivateKeyBits=2048,
    )
    change("#9268, #10871: the CA moves from Vault with RSA to the built-in provider", "consul")
    change("#9572: another key size rotates the root", "consul", PrivateKeyBits=384)

    issue_certificate("company", "company", CA_EXTENSIONS, key=("-newkey", "rsa:2048"))
    for name in ("first", "second"):
        certificate = issue_certificate(name, name, CA_EXTENSIONS, "company")
        change(
            f"#10070: the provider accepts the {name} EC CA that an RSA key has signed",
            "consul",
            PrivateKey=Path(f"{name}.key").read_text(),
            RootCert=certificate,
        )

    # Vault's operator has made both mounts, and the token may neither mount nor tune.
    for mount in ("managed-root", "managed"):
        call_vault(f"sys/mounts/{mount}", {"type": "pki", "config": {"max_lease_ttl": "87600h"}})
    call_vault(
        "managed-root/root/generate/internal",
        {"common_name": "managed", "key_type": "ec", "key_bits": 521, "ttl": "87600h"},
    )
    rules = {
        "managed-root/": ["read"],
        "managed-root/root/sign-intermediate": ["update"],
        "managed/*": ["create", "read", "update", "delete", "list"],
    }
    call_vault(
        "sys/policies/acl/managed",
        {"policy": json.dumps({"path": {path: {"capabilities": it} for path, it in rules.items()}})},
    )
    token = call_vault("auth/token/create", {"policies": ["managed"]}).json["auth"]["client_token"]
    managed = {"Address": VAULT, "Token": token, "RootPKIPath": "managed-root", "IntermediatePKIPath": "managed"}
    change(
        "#15525, #12246: the provider accepts an empty mount and a root of another size that Vault's operator has made",
        "vault",
        **managed,
    )
    change(
        "#14898: the provider works without the permission to tune",
        "vault",
        rotates=False,
        **managed,
        LeafCertTTL="24h",
    )
