"""`snapshot agent` reads two directories, gets its ACL token from an auth method, takes a backup and deletes the token again.
With an interval, it retries a login that fails.
"""

# full: it starts an agent with ACLs for one command
import base64

from acl import *

key, login, storage, backups = f"{temp()}/key", temp(), temp(), temp()
openssl = lambda *arguments, input=b"": (
    subprocess.run(["openssl", *arguments], input=input, capture_output=True, check=True).stdout
)
encode = lambda data: base64.urlsafe_b64encode(data).rstrip(b"=")
openssl("genrsa", "-out", key, "2048")
signed = b".".join(encode(json.dumps(it).encode()) for it in ({"alg": "RS256"}, {"nbf": 1, "exp": 4_000_000_000}))
jwt = write(f"{temp()}/token", signed + b"." + encode(openssl("dgst", "-sha256", "-sign", key, input=signed)))

agent = AclAgent(config=acl_config())
agent.manage(
    "PUT",
    "/v1/acl/auth-method",
    {
        "Name": "pods",
        "Type": "jwt",
        "Config": {"JWTValidationPubKeys": [openssl("rsa", "-in", key, "-pubout").decode()]},
    },
)
agent.manage(
    "PUT", "/v1/acl/binding-rule", {"AuthMethod": "pods", "BindType": "policy", "BindName": "global-management"}
)
write(
    f"{login}/login.json",
    {
        "snapshot_agent": {
            "login": {"auth_method": "pods", "bearer_token_file": jwt, "meta": {"component": "snapshot-agent"}}
        }
    },
)
write(f"{storage}/storage.hcl", f'snapshot_agent {{ local_storage {{ path = "{backups}" }} }}')
without_token = {"CONSUL_HTTP_TOKEN": ""}

got = agent.cli("snapshot", "agent", "-interval=0", f"-config-dir={storage}", env=without_token)
check(got.returncode == 1 and not os.listdir(backups), "without the login, the backup is denied", got.out + got.err)
got = agent.cli("snapshot", "agent", "-interval=0", f"-config-dir={login}", f"-config-dir={storage}", env=without_token)
check(got.returncode == 0 and len(os.listdir(backups)) == 1, "with the login, the backup is taken", got.out + got.err)
check(not agent.manage("GET", "/v1/acl/tokens?authmethod=pods"), "the token is deleted")

valid, log = open(jwt).read(), f"{temp()}/log"
write(jwt, "not.yet.valid")
check(
    agent.cli("snapshot", "agent", "-interval=0", f"-config-dir={login}").returncode == 1,
    "a single backup does not retry",
)
daemon = subprocess.Popen(
    [BINARY, "snapshot", "agent", f"-http-addr={agent.host}:8500", f"-config-dir={login}", f"-local-path={temp()}"],
    stdout=open(log, "w"),
    stderr=subprocess.STDOUT,
)
atexit.register(daemon.kill)
check(until(lambda: "will be retried" in open(log).read()), "a failed login is logged", open(log).read())
write(jwt, valid)
check(until(lambda: "Saved and verified" in open(log).read()), "a later login succeeds", open(log).read())
done()
