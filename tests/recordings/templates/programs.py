#!/usr/bin/env python3
"""`BINARY template` with the programs that it serves: Debian's nginx by the guide, haproxy, a real Vault over time, and
the host. Needs root.

programs.py BINARY [NAME ...]     the tests that `main` lists; by default all
"""

import base64
import contextlib
import http.server
import importlib.machinery
import json
import os
import re
import shutil
import signal
import socket
import ssl
import subprocess
import sys
import tempfile
import threading
import time
import types
import urllib.request
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "support"))
from harness.waiting import wait_until

HERE = os.path.dirname(os.path.abspath(__file__))
cases = types.ModuleType("cases")
cases.__file__ = f"{HERE}/run"
importlib.machinery.SourceFileLoader("cases", cases.__file__).exec_module(cases)
CaseDirectory, Wrong, end = cases.CaseDirectory, cases.Wrong, cases.end


def expect(what, condition, seconds=cases.TIMEOUT):
    wait_until(condition, what, seconds=seconds, pause=0.05)


def serve(port, respond, headers=lambda request: {}):
    """Responds to every request with the body that `respond` makes of it."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            body = respond(self).encode()
            self.send_response(200)
            for name, value in {"Content-Length": len(body), **headers(self)}.items():
                self.send_header(name, value)
            self.end_headers()
            self.wfile.write(body)

        do_POST = do_GET

        def log_message(self, *_):
            pass

    server = http.server.ThreadingHTTPServer(("127.0.0.1", port), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server


def nginx(bench, directory, stack):
    """Follows the guide. Then, under steady requests, an instance is added, one is stopped, the agent is restarted, and at last nginx too."""
    for path in ("/etc/nginx/conf.d", "/etc/nginx/sites-enabled", "/run", "/var/log/nginx", "/var/lib/nginx"):
        subprocess.run(["mount", "-t", "tmpfs", "none", path], check=True)
    os.symlink(bench.binary, directory / "praetor")

    def shell(text):
        return directory.start(
            ["sh", "-ec", text],
            "a",
            {"PATH": f"{directory.path}:{os.environ['PATH']}:/usr/sbin", "CONSUL_HTTP_ADDR": cases.ADDRESSES["live"]},
        )

    def run(text):
        if shell(text).wait(cases.TIMEOUT) != 0:
            raise Wrong(f"it failed: {text}")

    def start_agent():
        agent = bench.start_server("live", directory, ["-server", "-bootstrap", "-data-dir=data", "-node=one"])
        stack.callback(end, agent)
        return agent

    agent = start_agent()
    instances = {port: serve(port, lambda _, port=port: str(port)) for port in (9001, 9002, 9003, 9004)}
    stack.callback(subprocess.run, ["/usr/sbin/nginx", "-s", "stop"], stderr=subprocess.DEVNULL)

    def start_nginx():
        return run("nginx -g 'error_log /var/log/nginx/notices.log notice;'")

    start_nginx()
    with open(f"{HERE}/../../../docs/howto/render-templates.md", encoding="utf-8") as page:
        for language, text in re.findall(r"^```(\w+)\n(.*?)^```", page.read(), re.S | re.M):
            if language != "sh":
                directory.write(text.split()[1], text)  # its first line is a comment with the file's name
            elif "keeps running" in text:
                stack.callback(end, shell(text))
            else:
                run(text)

    responses, stopping = [], threading.Event()

    def ask():
        try:
            with urllib.request.urlopen("http://127.0.0.1:8080/", timeout=cases.TIMEOUT) as response:
                return response.read().decode()
        except OSError as error:
            return f"failed: {error}"

    def load():
        while not stopping.wait(0.01):
            responses.append(ask())

    def follows(ports, count):
        since = len(responses)
        expect(
            f"nginx spreads over {ports}",
            lambda: len(responses) >= since + 30 and set(responses[-30:]) == set(map(str, ports)),
        )
        expect(f"nginx has been reloaded {count} times", lambda: reloads() == count)

    def reloads():
        return open("/var/log/nginx/notices.log", encoding="utf-8").read().count(": reconfiguring")

    def change(command):
        """The guide waits 200 ms. The bound leaves room for a busy host."""
        before = reloads()
        run(command)
        began = time.monotonic()
        expect("nginx is reloaded", lambda: reloads() > before, 4)
        print(f"nginx was reloaded {time.monotonic() - began:.2f} s after the change", flush=True)

    expect("nginx listens", lambda: "failed" not in ask())
    threading.Thread(target=load, daemon=True).start()
    stack.callback(stopping.set)
    follows([9001, 9002, 9003], 1)
    change("praetor services register -name web -id web-9004 -port 9004 -address 127.0.0.1")
    follows([9001, 9002, 9003, 9004], 2)
    instances[9001].shutdown()
    instances[9001].server_close()
    change("praetor services deregister -id web-9001")
    follows([9002, 9003, 9004], 3)
    end(agent)
    expect("the renderer retries", lambda: "retry attempt 2" in directory.read(".a.err"))
    start_agent()
    follows([9002, 9003, 9004], 3)
    run("praetor services deregister -id web-9002")
    follows([9003, 9004], 4)
    if failed := [text for text in responses if "failed" in text]:
        raise Wrong(f"{len(failed)} requests failed: {failed[0]}")

    run("nginx -s stop")
    expect("nginx ends", lambda: not os.path.exists("/run/nginx.pid"))
    run("praetor services deregister -id web-9003")
    expect("the reload fails", lambda: "nginx.pid" in directory.read(".a.err"))
    start_nginx()
    follows([9004], 4)
    run("praetor services register -name web -id web-9003 -port 9003 -address 127.0.0.1")
    follows([9003, 9004], 5)


def vault(line, body=None, token="root-for-tests", **headers):
    status, text = cases.request("vault", line, body, {"X-Vault-Token": token, **headers})
    if status not in (200, 204):
        raise Wrong(f"{line}: {status} {text}")
    return json.loads(text or "{}")


def render(bench, directory, stack, template, *args, **env):
    directory.write("in.tpl", template)
    process = directory.start(
        bench.program + ["-template", "in.tpl:out.txt", *args], "a", {**cases.PARTNER_ENV["vault"], **env}
    )
    stack.callback(end, process)
    return process


def lease(bench, directory, stack):
    """Vault issues tokens of the agent for 6 s, up to 20 s. The renderer's own token, whose end would revoke them, lasts 6 s too."""
    bench.load("vault")
    root = {"X-Consul-Token": "root-token"}
    stack.callback(
        end,
        bench.agent(
            "live",
            directory,
            ["-hcl", 'acl { enabled = true default_policy = "deny" tokens { initial_management = "root-token" } }'],
            root,
        ),
    )
    vault("POST /v1/sys/mounts/consul", {"type": "consul"})
    vault("POST /v1/consul/config/access", {"address": cases.ADDRESSES["live"], "token": "root-token"})
    vault("POST /v1/consul/roles/app", {"consul_policies": ["global-management"], "ttl": "6s", "max_ttl": "20s"})
    own = vault("POST /v1/auth/token/create", {"period": "6s"})["auth"]["client_token"]
    render(bench, directory, stack, '{{ with secret "consul/creds/app" }}{{ .Data.token }}{{ end }}', VAULT_TOKEN=own)
    expect("the first secret is rendered", lambda: directory.read("out.txt"))
    first, began = directory.read("out.txt"), time.monotonic()

    def works(token):
        return cases.request("live", "GET /v1/acl/token/self", None, {"X-Consul-Token": token})[0] == 200

    expect("the secret ends or is replaced", lambda: not works(first) or directory.read("out.txt") != first)
    if directory.read("out.txt") == first or time.monotonic() - began < 12 or not works(directory.read("out.txt")):
        raise Wrong(
            f"after {time.monotonic() - began:.0f} s the first secret was {'revoked' if directory.read('out.txt') == first else 'replaced'}"
        )


def certificate(bench, directory, stack):
    """A restart keeps a young certificate, which is replaced before it ends."""
    bench.load("vault")
    vault(
        "POST /v1/pki/roles/short",
        {"allow_any_name": True, "key_type": "ec", "key_bits": 256, "not_before_duration": "1s"},
    )
    template = (
        '{{ with pkiCert "pki/issue/short" "common_name=a.test" "ttl=25s" }}{{ .Cert }}{{ .Key }}{{ .CA }}{{ end }}'
    )
    texts = []
    for _ in range(2):
        if render(bench, directory, stack, template, "-once").wait(cases.TIMEOUT) != 0:
            raise Wrong("-once failed")
        texts.append(directory.read("out.txt"))
    if texts[0] != texts[1]:
        raise Wrong("a restart issued another certificate")
    ends = ssl.cert_time_to_seconds(
        subprocess.check_output(["openssl", "x509", "-noout", "-enddate"], input=texts[0], text=True)
        .strip()
        .split("=")[1]
    )
    render(bench, directory, stack, template, CT_LOCAL_CONFIG="vault { lease_renewal_threshold = 0.7 }")
    expect("a new certificate is rendered", lambda: directory.read("out.txt") != texts[0])
    if not ends - 10 < time.time() < ends:
        raise Wrong(f"it was replaced {ends - time.time():.0f} s before its end")
    ssl.create_default_context().load_cert_chain(directory / "out.txt")  # fails unless the key is the certificate's


def logins(bench, directory, stack):
    """A wrapped token, the file of Vault's agent, and Vault's Kubernetes auth method before a simulated API server."""
    bench.load("vault")
    vault("PUT /v1/sys/policies/acl/old", {"policy": 'path "old/*" { capabilities = ["read"] }'})
    user = {"username": "system:serviceaccount:shop:web", "uid": "1"}
    serve(6443, lambda _: json.dumps({"status": {"authenticated": True, "user": user}}))
    vault("POST /v1/sys/auth/kubernetes", {"type": "kubernetes"})
    ca_pem = vault("GET /v1/pki/cert/ca")["data"]["certificate"]
    vault(
        "POST /v1/auth/kubernetes/config",
        {"kubernetes_host": "http://127.0.0.1:6443", "kubernetes_ca_cert": ca_pem, "disable_local_ca_jwt": True},
    )
    vault(
        "POST /v1/auth/kubernetes/role/web",
        {"bound_service_account_names": "web", "bound_service_account_namespaces": "shop", "token_policies": "old"},
    )
    claims = {
        "sub": user["username"],
        "iat": int(time.time()),
        "exp": int(time.time()) + 600,
        "kubernetes.io": {"namespace": "shop", "serviceaccount": {"name": "web", "uid": "1"}},
    }
    directory.write(
        "jwt",
        ".".join(
            base64.urlsafe_b64encode(json.dumps(part).encode()).decode().rstrip("=")
            for part in ({"alg": "RS256"}, claims, "signature")
        ),
    )

    def wrapped():
        return vault("POST /v1/auth/token/create", {"policies": ["old"]}, **{"X-Vault-Wrap-TTL": "5m"})["wrap_info"]

    directory.write("sink", json.dumps(wrapped()))
    for args, env in (
        (["-vault-unwrap-token"], {"VAULT_TOKEN": wrapped()["token"]}),
        (["-vault-unwrap-token", "-vault-agent-token-file=sink"], {"VAULT_TOKEN": "wrong"}),
        ([], {"VAULT_TOKEN": "", "VAULT_K8S_AUTH_ROLE_NAME": "web", "VAULT_K8S_SERVICE_ACCOUNT_TOKEN_PATH": "jwt"}),
    ):
        directory.write("out.txt", "")
        template = (
            '{{ with secret "old/shop" }}{{ .Data.user }}{{ end }}{{ with secret "old/team/a" }}{{ .Data.k }}{{ end }}'
        )
        render(bench, directory, stack, template, "-once", "-vault-retry=false", *args, **env).wait(cases.TIMEOUT)
        if directory.read("out.txt") != "shopa":
            raise Wrong(f"no secret with {args} and {list(env)}")

    process = render(
        bench,
        directory,
        stack,
        template + "1",
        "-vault-unwrap-token",
        "-vault-retry=false",
        VAULT_TOKEN=wrapped()["token"],
    )
    expect("the secret is read", lambda: directory.read("out.txt") == "shopa1")
    directory.write("in.tpl", template + "2")
    process.send_signal(signal.SIGHUP)
    expect("the unwrapped token outlasts a reload", lambda: directory.read("out.txt") == "shopa2")


def machine(bench, directory, stack):
    """Owners of files, syslog, and the notification of systemd."""
    sockets = {
        name: stack.enter_context(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)) for name in ("syslog", "notify")
    }
    for name, receiver in sockets.items():
        receiver.bind(directory / name)
        receiver.settimeout(cases.TIMEOUT)
    for name, text in (("kept", "old"), ("given", "new")):
        directory.write(name, text)
        os.chown(directory / name, 7, 8)
    directory.write(
        "c.hcl",
        """log_level = "info"
        syslog { facility = "DAEMON" name = "renderer" }
        template { contents = "new" destination = "kept" }
        template { contents = "new" destination = "given" user = "daemon" }""",
    )
    devices = 'mount -t tmpfs none /dev; mknod /dev/null c 1 3; mknod /dev/urandom c 1 9; ln -s "$PWD/syslog" /dev/log; exec "$@"'
    stack.callback(
        end,
        directory.start(
            ["unshare", "--mount", "sh", "-ec", devices, "sh", *bench.program, "-config=c.hcl"],
            "a",
            {"NOTIFY_SOCKET": directory / "notify"},
        ),
    )
    ready, line = sockets["notify"].recv(4096), sockets["syslog"].recv(4096).decode()
    owners = [(status.st_uid, status.st_gid) for status in (os.stat(directory / "kept"), os.stat(directory / "given"))]
    if (
        ready != b"READY=1"
        or owners != [(7, 8), (1, 8)]
        or not re.match(r"<29>.* renderer\[\d+\]: \(runner\) rendered", line)
    ):
        raise Wrong(f"systemd got {ready}, syslog got {line}, and the owners are {owners}")


def tls(bench, directory, stack):
    """An agent that verifies its clients, with the CA as a file and as text, and with one that is not the agent's."""
    for command in (
        "ca create",
        "ca create -domain=other",
        "cert create -server -additional-ipaddress=127.0.0.3",
        "cert create -cli",
    ):
        directory.start([bench.binary, "tls", *command.split()], "tls").wait(cases.TIMEOUT)
    files = (
        'ca_file = "consul-agent-ca.pem" cert_file = "dc1-server-consul-0.pem" key_file = "dc1-server-consul-0-key.pem"'
    )
    stack.callback(
        end,
        bench.agent(
            "live", directory, ["-https-port=8501", "-hcl", f"tls {{ https {{ {files} verify_incoming = true }} }}"]
        ),
    )
    directory.write("own.pem", directory.read("dc1-cli-consul-0.pem") + directory.read("dc1-cli-consul-0-key.pem"))
    for ca_setting, code in (
        ('ca_cert = "consul-agent-ca.pem"', 0),
        (f"ca_cert_bytes = {json.dumps(directory.read('consul-agent-ca.pem'))}", 0),
        ('ca_cert = "other-agent-ca.pem"', 14),
    ):
        settings = f'consul {{ address = "127.0.0.3:8501" retry {{ enabled = false }} ssl {{ cert = "own.pem" {ca_setting} }} }}'
        if (
            render(bench, directory, stack, "{{ datacenters }}", "-once", CT_LOCAL_CONFIG=settings).wait(cases.TIMEOUT)
            != code
        ):
            raise Wrong(f"the exit code is not {code} with {ca_setting[:40]}")


def staleness(bench, directory, stack):
    """A simulated server lags by three seconds, and only the leader has the new value."""

    def is_stale(request):
        return "stale" in request.path

    def entry(request):
        return json.dumps([{"Value": base64.b64encode(b"old" if is_stale(request) else b"new").decode()}])

    serve(8600, entry, lambda request: {"X-Consul-Index": 1, "X-Consul-LastContact": 3000 if is_stale(request) else 0})
    for limit, expected in (("2s", "new"), ("4s", "old"), ("0", "new")):
        render(
            bench, directory, stack, '{{ key "k" }}', "-once", "-consul-addr=127.0.0.1:8600", f"-max-stale={limit}"
        ).wait(cases.TIMEOUT)
        if directory.read("out.txt") != expected:
            raise Wrong(f"with -max-stale={limit} the file is {directory.read('out.txt')}")


def syncs(bench, directory, stack):
    """The new file is synced before it has its name, and its directory before the command runs. After a failed sync no
    command runs."""

    def traced(*options):
        directory.write("out.txt", "old")
        command = [
            "strace",
            "-fy",
            "-o",
            "calls",
            *options,
            *bench.program,
            "-once",
            "-template",
            "in.tpl:out.txt:touch ran",
        ]
        stack.callback(end, process := directory.start(command, "a"))
        return process.wait(cases.TIMEOUT)

    directory.write("in.tpl", "new")
    for call, text in (("fdatasync", "old"), ("fsync", "new")):
        seen = (
            traced("-e", f"trace={call}", "-e", f"inject={call}:error=EIO"),
            directory.read("out.txt"),
            directory.read("ran"),
        )
        if seen != (14, text, None):
            raise Wrong(f"after a failed {call} the exit code, the file and the command's file are {seen}")
    order = r'fdatasync\(\d+<@DIR@/\.praetor-.*rename.*/out\.txt".*fsync\(\d+<@DIR@>.*execve.*touch'
    if traced("-e", "trace=fdatasync,fsync,/^rename,execve") != 0 or not re.search(
        order, directory.read("calls"), re.S
    ):
        raise Wrong(f"the calls are {directory.read('calls')}")
    # The first sync of each thread fails.
    failing = ["strace", "-fo", "calls", "-e", "trace=fsync", "-e", "inject=fsync:error=EIO:when=1"]
    stack.callback(
        end,
        directory.start(
            [*failing, *bench.program, "-template-error-fatal=false", "-template", "in.tpl:new.txt:touch later"], "b"
        ),
    )
    expect("the command runs after the write is repeated", lambda: directory.read("later") is not None)


def certificate_parts(bench, directory, stack):
    """What a restart does with a destination that has some parts of a certificate. The numbers are reports at
    https://github.com/hashicorp/consul-template/issues/NUMBER."""
    bench.load("vault")

    def apart(part):
        return '{{ %s | writeToFile "apart" "" "" "0600" }}' % part

    for body, is_kept, text_apart in (
        ("{{ .Cert }}", True, ""),
        ("{{ .CA }}", True, ""),  # 1607
        ('CERT="{{ .Cert }}"\nKEY="{{ .Key }}"', True, ""),  # 1597
        ("{{ .Cert }}{{ .Key }}{{ .CA }}" + apart(".Key"), True, "PRIVATE KEY"),  # 1612
        ("{{ .Cert }}" + apart(".Key"), False, "PRIVATE KEY"),  # 1612
        ("{{ .Cert }}" + apart(".Data.Key"), False, "PRIVATE KEY"),
        ("{{ .Cert }}" + apart("toJSON ."), False, "PRIVATE KEY"),
        ("{{ .Cert }}{{ .Key }}" + apart(".CA"), False, "CERTIFICATE"),
        ("{{ .Cert }}{{ .Key }}" + apart('join "" .CAChain'), False, "CERTIFICATE"),
    ):
        own, texts = CaseDirectory(directory.path), []
        for _ in range(2):
            code = render(
                bench,
                own,
                stack,
                '{{ with pkiCert "pki/issue/web" "common_name=a.example.test" }}' + body + "{{ end }}",
                "-once",
            ).wait(cases.TIMEOUT)
            texts.append(own.read("out.txt"))
            if code != 0 or "CERTIFICATE" not in texts[-1] or text_apart not in (own.read("apart") or ""):
                raise Wrong(f"{body}: the files are {texts} and {own.read('apart')!r}; {own.read('.a.err')}")
        if (texts[0] == texts[1]) != is_kept:
            raise Wrong(f"{body}: a restart {'changed' if is_kept else 'kept'} the file")
        if "Key |" in body:
            ssl.create_default_context().load_cert_chain(
                own / "out.txt", own / "apart"
            )  # fails unless the key is the certificate's


def certificate_names(bench, directory, stack):
    """https://github.com/hashicorp/consul-template/issues/1687: the names come from queries, which have no responses in
    the first pass.
    One changes while the process runs, and one between two processes."""
    bench.load("vault")
    template = '{{ with pkiCert "pki/issue/web" (printf "common_name=%sx.example.test" (file "name")) (printf "alt_names=%sx.example.test" (file "other")) }}{{ .Cert }}{{ end }}'

    def shown():
        return subprocess.run(
            ["openssl", "x509", "-noout", "-text", "-in", directory / "out.txt"], capture_output=True, text=True
        ).stdout

    def issued():
        return len(vault("GET /v1/pki/certs?list=true")["data"]["keys"])

    before = issued()
    directory.write("name", "a")
    directory.write("other", "b")
    process = render(bench, directory, stack, template)
    expect("the certificate has the first names", lambda: "DNS:ax." in shown() and "DNS:bx." in shown())
    directory.write("other", "c")
    expect("the certificate has the changed alternative name", lambda: "DNS:cx." in shown())
    end(process)
    for name in "a", "d":
        directory.write("name", name)
        if (
            render(bench, directory, stack, template, "-once").wait(cases.TIMEOUT) != 0
            or f"DNS:{name}x." not in shown()
        ):
            raise Wrong(f"after a restart with the name {name} the certificate is {shown()}")
    if issued() - before != 3:
        raise Wrong(f"Vault has issued {issued() - before} certificates for three sets of names")


def haproxy(bench, directory, stack):
    """https://github.com/hashicorp/consul-template/issues/442: Debian's haproxy is reloaded with -sf, and the old processes end."""
    stack.callback(end, bench.agent("live", directory))
    directory.write(
        "in.tpl",
        "defaults\n mode http\n timeout client 5s\n timeout connect 5s\n timeout server 5s\n"
        'frontend f\n bind 127.0.0.1:8088\n http-request return status 200 content-type text/plain string {{ key "k" }}\n',
    )
    command = "/usr/sbin/haproxy -f out.txt -D -q -p pid -sf $(cat pid 2>/dev/null) && cat pid >> pids"
    stack.callback(
        end,
        directory.start(
            bench.program + ["-consul-addr", cases.ADDRESSES["live"], "-template", f"in.tpl:out.txt:{command}"], "a"
        ),
    )

    def pids():
        return (directory.read("pids") or "").split()

    def runs(pid):
        return subprocess.run(["grep", "-qs", "^State:.[^Z]", f"/proc/{pid}/status"]).returncode == 0

    stack.callback(lambda: [os.kill(int(pid), signal.SIGKILL) for pid in pids() if runs(pid)])
    for count in 1, 2, 3:
        cases.send("live", {"http": "PUT /v1/kv/k", "body": f"v{count}"})
        expect(
            "only the newest process of haproxy runs",
            lambda: len(pids()) == count and list(filter(runs, pids())) == pids()[-1:],
        )
        if (
            urllib.request.build_opener(urllib.request.ProxyHandler({})).open("http://127.0.0.1:8088").read().decode()
            != f"v{count}"
        ):
            raise Wrong("haproxy has the old file")


def main():
    cases.enter_namespaces()
    tests = {
        test.__name__: test
        for test in (
            nginx,
            haproxy,
            lease,
            certificate,
            certificate_parts,
            certificate_names,
            logins,
            machine,
            syncs,
            tls,
            staleness,
        )
    }
    names, failed = sys.argv[2:] or list(tests), 0
    with tempfile.TemporaryDirectory(prefix="templates-") as root:
        bench = cases.Bench(os.path.abspath(sys.argv[1]), None, {"vault": shutil.which("vault")}, root)
        for name in names:
            directory = CaseDirectory(root)
            try:
                with contextlib.ExitStack() as stack:
                    tests[name](bench, directory, stack)
            except (AssertionError, OSError, subprocess.SubprocessError) as wrong:
                failed += 1
                print(f"== {name}\n{wrong}\nstderr: {(directory.read('.a.err') or '')[-1000:]}", flush=True)
        for server in bench.servers:
            end(server)
    print(f"{len(names) - failed} passed, {failed} failed")
    sys.exit(failed > 0)


if __name__ == "__main__":
    main()
