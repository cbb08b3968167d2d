"""Public complaints about consul-template: a token that hides services causes no message, one odd service name stops every renderer,
and a bind-mounted destination is not written."""

from acl import *

agent = AclAgent(config=acl_config())
folder = temp()
for port, (name, tags) in enumerate(
    (("shop:api", []), ("v1.api", []), ("api", ["v1"]), ("../kv", []), ("a b?c", [])), 1
):
    agent.manage(
        "PUT",
        "/v1/catalog/register",
        {
            "Node": "far",
            "Address": "10.0.0.1",
            "Service": {"ID": f"i{port}", "Service": name, "Port": port, "Tags": tags},
        },
    )


def render(text, token="root"):
    source = write(f"{folder}/in", text)
    got = agent.cli("template", "-once", "-template", f"{source}:{folder}/out", env={"CONSUL_HTTP_TOKEN": token})
    return (open(f"{folder}/out").read() if got.returncode == 0 else None), got.err


got, log = render(
    '{{ range services }}{{ .Name }}={{ range service .Name "any" }}{{ .Port }}{{ end }};{{ end }}{{ range service "v1.api" }}{{ .Port }}{{ end }}'
)
check(
    got == "../kv=;a b?c=5;api=3;consul=8300;shop:api=1;v1.api=2;3",
    "names from the catalog are looked up as they are, and a literal keeps its tag",
    (got, log),
)
check("ACL" not in log, "a token that can read everything causes no warning", log)

upstream = '{{ range service "api" }}{{ .Port }}{{ end }}'
got, log = render(upstream, agent.token('service "api" { policy = "read" }')["SecretID"])
check(
    got == "" and re.search(r'\[WARN\].*ACLs have removed results.*service:read on "api", and node:read', log),
    "a filtered query is a warning",
    log,
)
got, log = render(upstream, "")
check(got == "" and re.search(r'\[WARN\].*no token is set.*service:read on "api"', log), "so is a forgotten token", log)

source, mounted = write(f"{folder}/in", upstream), write(f"{folder}/etc/hosts", "")
for what, protect in (
    ("a bind-mounted file", ""),
    ("a file that is mounted into a read-only directory", f"mount --bind -o ro {folder}/etc {folder}/etc &&"),
):
    outside = write(f"{folder}/outside", "a longer old content")
    script = f"{protect} mount --bind {outside} {mounted} && {BINARY} template -once -consul-addr {agent.host}:8500 -template {source}:{mounted}"
    got = subprocess.run(
        ["unshare", "-rm", "sh", "-c", script],
        capture_output=True,
        text=True,
        env={**os.environ, "CONSUL_HTTP_TOKEN": "root"},
    )
    check(got.returncode == 0 and open(outside).read() == "3", f"{what} is written in place", got.stderr)
    check(os.listdir(f"{folder}/etc") == ["hosts"], "no temporary file is left", os.listdir(f"{folder}/etc"))
done()
