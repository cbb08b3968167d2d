"""Defects of the renderer that an inspection found in exec mode, in validations and in Vault's mount lookup."""

import http.server
import json
import os
import subprocess
import threading

from harness.files import get_binary, make_directory, write_file


def render(directory, config, env=None):
    path = write_file(f"{directory}/config.hcl", config)
    return subprocess.run(
        [get_binary(), "template", "-once", "-config", path],
        cwd=directory,
        env={**os.environ, **(env or {})},
        capture_output=True,
        text=True,
        timeout=120,
    )


def test_sigterm_waits_for_a_program_that_a_shell_runs():
    directory = make_directory()
    write_file(f"{directory}/in", "text")
    write_file(f"{directory}/app.sh", "trap 'sleep 1; exit 7' TERM\necho ready\nwhile :; do sleep .1; done\n")
    command = [get_binary(), "template", "-template", "in:out", "-exec", "sh app.sh; echo next"]
    with subprocess.Popen(command, cwd=directory, stdout=subprocess.PIPE, text=True) as renderer:
        assert renderer.stdout.readline() == "ready\n"
        renderer.terminate()
        assert renderer.wait(timeout=120) == 7, "the renderer exits with the program's code"
        assert renderer.stdout.read() == "", "the shell starts no further command"


def test_validations_that_differ_only_in_their_environment_both_run():
    directory = make_directory()
    config = 'validate_command = "grep -q good $FILE"\n'
    for name, text in ("a", "good"), ("b", "broken"):
        write_file(f"{directory}/{name}", "old good")
        config += f"""template {{
            contents = "{text}"
            destination = "{name}"
            exec {{ env {{ custom = ["FILE={name}"] }} }}
        }}
        """

    assert render(directory, config).returncode != 0
    assert [open(f"{directory}/{name}").read() for name in "ab"] == ["good", "old good"]


def test_failed_mount_lookup_is_repeated():
    mounts = [(429, {}), (200, {"data": {"type": "kv", "path": "kv/", "options": {"version": "2"}}})]

    class Vault(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            status, body = 404, {"errors": []}
            if "/mounts/" in self.path:
                status, body = mounts.pop(0) if len(mounts) > 1 else mounts[0]
            elif self.path.startswith("/v1/kv/metadata/app"):
                status, body = 200, {"data": {"keys": ["a", "b"]}}
            self.send_response(status)
            self.end_headers()
            self.wfile.write(json.dumps(body).encode())

    directory = make_directory()
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Vault) as vault:
        threading.Thread(target=vault.serve_forever, daemon=True).start()
        got = render(
            directory,
            'vault { renew_token = false }\ntemplate { contents = "{{ secrets `kv/app` }}", destination = "out" }',
            {"VAULT_ADDR": f"http://127.0.0.1:{vault.server_port}", "VAULT_TOKEN": "t"},
        )
        vault.shutdown()

    assert got.returncode == 0 and open(f"{directory}/out").read() == "[a b]", got.stderr
