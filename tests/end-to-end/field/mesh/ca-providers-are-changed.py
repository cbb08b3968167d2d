"""Public reports about the mesh's authority, with a real Vault (`eng/setup.sh other-tools`). Numbers are issues and pull requests of hashicorp/consul."""

# full: needs Vault
from mesh import *
from pki import *

VAULT = f"http://{address(5)}:8200"
PROGRAM = f"{REPOSITORY}/artifacts/programs/vault/bin/vault"
server = subprocess.Popen(
    [
        PROGRAM,
        "server",
        "-dev",
        f"-dev-listen-address={address(5)}:8200",
        "-dev-root-token-id=root",
        "-dev-no-store-token",
    ],
    stdout=subprocess.DEVNULL,
    stderr=subprocess.DEVNULL,
)
atexit.register(server.kill)


def vault(path, body=None, method="POST"):
    connection = http.client.HTTPConnection(address(5), 8200, timeout=WAIT_MAX)
    connection.request(method, f"/v1/{path}", json.dumps(body or {}), {"X-Vault-Token": "root"})
    return Answer(connection.getresponse())


def is_up():
    try:
        return vault("sys/mounts", method="GET").status == 200
    except OSError:
        return False


def active():
    return next(it for it in must(agent.get("/v1/connect/ca/roots")).json["Roots"] if it["Active"])


def is_valid(trusted):
    """Whether the leaf of web is of the active signing key, and valid for one that trusts only that certificate."""
    leaf = agent.get("/v1/agent/connect/ca/leaf/web")
    if leaf.status != 200:
        return False
    file = write(f"{PKI}/leaf", leaf.json["CertPEM"])
    verified = subprocess.run(
        ["openssl", "verify", "-partial_chain", "-CAfile", write(f"{PKI}/trusted", trusted), "-untrusted", file, file],
        capture_output=True,
    )
    return (
        verified.returncode == 0
        and active()["SigningKeyID"] in openssl("x509", "-noout", "-ext", "authorityKeyIdentifier", "-in", file).lower()
    )


def change(what, provider, rotates=True, **config):
    """Proxies that have the old root, and those with the new one, accept the next leaf."""
    before = active()
    got = agent.put("/v1/connect/ca/configuration", {"Provider": provider, "Config": config})
    if check(got.status == 200 and (active()["ID"] != before["ID"]) == rotates, what, got):
        check(
            until(lambda: is_valid(before["RootCert"]) and is_valid(active()["RootCert"])),
            f"{what}: the leaf is valid under both roots",
        )


until(is_up)
first = vault("auth/token/create", {"policies": ["root"]}).json["auth"]["client_token"]
settings = {"address": VAULT, "token": first, "root_pki_path": "/root", "intermediate_pki_path": "/inter"}
agent = Agent(config={"connect": {"ca_provider": "vault", "ca_config": settings}})
check(
    until(lambda: agent.get("/v1/connect/ca/roots").status == 200) and is_valid(active()["RootCert"]),
    "6269: a cluster starts with Vault, and paths that begin with a slash",
    agent.output(),
)
leaf = agent.get("/v1/agent/connect/ca/leaf/web")
check(
    leaf.json["CertPEM"].endswith("-----\n") and active()["RootCert"].endswith("-----\n"),
    "8178: certificates end with a line end",
)
check(len(active()["IntermediateCerts"]) == 1, "10532: the roots have the intermediate at once")
check(
    agent.get("/v1/agent/connect/ca/leaf/web?index=1").json == leaf.json,
    "13302: a watch that starts again gets the leaf at once",
)

# The token of the stored configuration ends, and the operator writes a new one into the file.
vault("auth/token/revoke", {"token": first})
agent.stop()
agent.configure({"connect": {"ca_provider": "vault", "ca_config": {**settings, "token": "root"}}})
agent.start()
check(
    until(lambda: "set-config" in agent.output()),
    "11363, 23726: the log says why the token in the file is not used",
    agent.output()[-2000:],
)
stored = {"Address": VAULT, "Token": "root", "RootPKIPath": "/root", "IntermediatePKIPath": "/inter"}
change("11363: a new token repairs the authority", "vault", rotates=False, **stored)
before = active()
change("13090: a lifetime changes no root", "vault", rotates=False, **stored, LeafCertTTL="48h")
check(active()["IntermediateCerts"] == before["IntermediateCerts"], "14564: nor the intermediates")
change(
    "8576: other mounts, with RSA",
    "vault",
    **{**stored, "RootPKIPath": "root2", "IntermediatePKIPath": "inter2"},
    PrivateKeyType="rsa",
    PrivateKeyBits=2048,
)
change("9268, 10871: from Vault with RSA to the built-in provider", "consul")
change("9572: another size of key", "consul", PrivateKeyBits=384)

issue("company", "company", AUTHORITY, key=("-newkey", "rsa:2048"))
for name in ("first", "second"):
    certificate = issue(name, name, AUTHORITY, "company")
    change(
        f"10070: the {name} EC authority that an RSA key has signed",
        "consul",
        PrivateKey=read(f"{name}.key"),
        RootCert=certificate,
    )

# Vault's operator has made both mounts, and the token may neither mount nor tune.
for mount in ("managed-root", "managed"):
    vault(f"sys/mounts/{mount}", {"type": "pki", "config": {"max_lease_ttl": "87600h"}})
vault(
    "managed-root/root/generate/internal",
    {"common_name": "managed", "key_type": "ec", "key_bits": 521, "ttl": "87600h"},
)
rules = {
    "managed-root/": ["read"],
    "managed-root/root/sign-intermediate": ["update"],
    "managed/*": ["create", "read", "update", "delete", "list"],
}
vault(
    "sys/policies/acl/managed",
    {"policy": json.dumps({"path": {path: {"capabilities": it} for path, it in rules.items()}})},
)
token = vault("auth/token/create", {"policies": ["managed"]}).json["auth"]["client_token"]
managed = {"Address": VAULT, "Token": token, "RootPKIPath": "managed-root", "IntermediatePKIPath": "managed"}
change("15525, 12246: an empty mount and a root of another size that Vault's operator has made", "vault", **managed)
change("14898: without the right to tune", "vault", rotates=False, **managed, LeafCertTTL="24h")
done()
