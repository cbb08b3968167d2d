"""Public complaints about consul-template: a token that hides services causes no message, one odd service name stops
every renderer, and a bind-mounted destination is not written.
"""

import os
import re
import subprocess

from harness.files import get_binary, make_directory, write_file


def test_templates_with_acls_odd_names_and_mounts(acl_agent):
    directory = make_directory()
    for port, (name, tags) in enumerate(
        (("shop:api", []), ("v1.api", []), ("api", ["v1"]), ("../kv", []), ("a b?c", []), ("web\n", [])), 1
    ):
        acl_agent.manage(
            "PUT",
            "/v1/catalog/register",
            {
                "Node": "far",
                "Address": "10.0.0.1",
                "Service": {"ID": f"i{port}", "Service": name, "Port": port, "Tags": tags},
            },
        )

    def render(text, token="root"):
        source = write_file(f"{directory}/in", text)
        got = acl_agent.run_cli(
            "template", "-once", "-template", f"{source}:{directory}/out", env={"CONSUL_HTTP_TOKEN": token}
        )
        return (open(f"{directory}/out").read() if got.returncode == 0 else None), got.err

    got, log = render(
        '{{ range services }}{{ .Name }}={{ range service .Name "any" }}{{ .Port }}{{ end }};{{ end }}{{ range service "v1.api" }}{{ .Port }}{{ end }}'
    )
    assert got == "../kv=;a b?c=5;api=3;consul=8300;shop:api=1;v1.api=2;web\n=;3", (
        f"names from the catalog are looked up as they are, and a literal keeps its tag: {log}"
    )
    assert "ACL" not in log, "a token that can read everything causes no warning"

    upstream = '{{ range service "api" }}{{ .Port }}{{ end }}'
    rules = 'service "api" { policy = "read" } node_prefix "" { policy = "read" }'
    got, log = render("{{ range services }}{{ .Name }}{{ end }}", acl_agent.create_token(rules)["SecretID"])
    assert got == "api" and re.search(r"\[WARN\].*ACLs have removed results.*service:read on every service", log), (
        f"a partly filtered query is a warning: {log}"
    )

    source, mounted = write_file(f"{directory}/in", upstream), write_file(f"{directory}/etc/hosts", "")
    for what, protect in (
        ("a bind-mounted file", ""),
        ("a file that is mounted into a read-only directory", f"mount --bind -o ro {directory}/etc {directory}/etc &&"),
    ):
        outside = write_file(f"{directory}/outside", "a longer old content")
        script = f"{protect} mount --bind {outside} {mounted} && {get_binary()} template -once -consul-addr {acl_agent.address}:8500 -template {source}:{mounted}"
        got = subprocess.run(
            ["unshare", "-rm", "sh", "-c", script],
            capture_output=True,
            text=True,
            env={**os.environ, "CONSUL_HTTP_TOKEN": "root"},
        )
        assert got.returncode == 0 and open(outside).read() == "3", f"{what} is written in place"
        assert os.listdir(f"{directory}/etc") == ["hosts"], "no temporary file is left"
