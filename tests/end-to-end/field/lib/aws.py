"""The services of AWS that give credentials, each with a key of its own name, and a `login` that tells which key it has signed with."""

import base64

from peers import *

URL, ROLE = f"http://{address()}:8500", "arn:aws:iam::123456789012:role/r"
LOGINS = []


def keys(name):
    return {
        "Code": "Success",
        "AccessKeyId": name,
        "SecretAccessKey": "s",
        "Token": "t",
        "Expiration": "2099-01-01T00:00:00Z",
    }


METADATA = {
    "api/token": "token",
    "meta-data/iam/info": {"Code": "Success"},
    "meta-data/iam/security-credentials": "role",
    "meta-data/iam/security-credentials/role": keys("MACHINE"),
}


def answer(request):
    if request.path.startswith("/v1/acl/login"):
        LOGINS.append(json.loads(json.loads(request.body)["BearerToken"]))
        return 200, {"SecretID": "x"}
    if request.path == "/container":
        return (200, keys("CONTAINER")) if request.headers["Authorization"] == "pod" else (401, "")
    if request.path.startswith("/latest/"):
        path = request.path.removeprefix("/latest/").rstrip("/")
        return (200, METADATA[path]) if path in METADATA else (404, "")
    action = re.search(r"Action=(\w+)", request.body.decode())[1]
    members = "<AccessKeyId>ROLE</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken><Expiration>2099-01-01T00:00:00Z</Expiration>"
    return (
        200,
        f"<{action}Response><{action}Result><Credentials>{members}</Credentials></{action}Result></{action}Response>",
    )


def signs(wanted, what, credentials=None, config=None, files=None, **variables):
    """Checks the key of a login with these files in the home folder, which is `~` in the variables."""
    home = temp()
    for name, text in {".aws/credentials": credentials, ".aws/config": config, **(files or {})}.items():
        if text is not None:
            write(f"{home}/{name}", text)
    LOGINS.clear()
    env = {
        "HOME": home,
        "PATH": os.environ["PATH"],
        "CONSUL_HTTP_ADDR": URL,
        "AWS_EC2_METADATA_SERVICE_ENDPOINT": URL,
        **{name: value.replace("~", home) for name, value in variables.items()},
    }
    got = subprocess.run(
        [
            BINARY,
            "login",
            "-method",
            "aws",
            "-aws-auto-bearer-token",
            "-aws-sts-endpoint",
            URL,
            "-token-sink-file",
            f"{home}/sink",
        ],
        env=env,
        capture_output=True,
        text=True,
        timeout=WAIT_MAX,
    )
    key = (
        re.search(r"Credential=(\w+)", base64.b64decode(LOGINS[0]["iam_request_headers"]).decode())[1]
        if LOGINS
        else None
    )
    check(key == wanted, what, key or got.stderr)


def profile(name):
    return f"[{name}]\naws_access_key_id = FILE\naws_secret_access_key = s\n"


web(answer, (address(), 8500))
