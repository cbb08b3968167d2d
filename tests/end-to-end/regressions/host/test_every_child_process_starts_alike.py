"""Every feature that runs a program follows the same rules, even under a parent with unusual settings.

`init`, `demo` and a proxy's handover cannot be rows of the first test, because their child is Praetor's own executable,
which a test cannot replace with a reporting program. The second test runs them under the same parent.
`init` and `join` run `systemctl` only with the user and the unit of an installed package. See tests/end-to-end/packages.
"""

import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from harness.agents import Agent
from harness.files import get_binary, make_directory, write_file
from harness.mesh import GRPC_PORT
from harness.processes import Process
from harness.waiting import wait_until
from harness.web import serve_http
from regressions.host.handovers import start_replaceable_proxy

# Like some daemons, this parent ignores and blocks signals. It also has systemd's soft limit of open files.
PARENT = [
    sys.executable,
    "-c",
    """
import os, resource, signal, sys
for number in (signal.SIGCHLD, signal.SIGTERM, signal.SIGQUIT):
    signal.signal(number, signal.SIG_IGN)
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGCHLD, signal.SIGTERM])
resource.setrlimit(resource.RLIMIT_NOFILE, (1024, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))
os.execv(sys.argv[1], sys.argv[1:])
""",
]
# A shell would reset some signals itself, so the child is a Perl script.
REPORTER = """#!/usr/bin/perl
open(my $out, ">", "$ENV{REPORTS}/new$$");
print $out "Program:\\t$0\\nLatin:\\t$ENV{LATIN}\\nOwnGroup:\\t", (getpgrp() == $$ ? "yes" : "no"), "\\n";
print $out "Files:\\t", `sh -c 'ulimit -Sn'`;
open(my $status, "<", "/proc/self/status");
print $out readline($status);
close($out);
rename("$ENV{REPORTS}/new$$", "$ENV{REPORTS}/" . ($ENV{FEATURE} // $ARGV[0] =~ s/^-+//r));
"""
PROGRAMS = ("tool", "systemctl", "nft", "xdg-open")


def start_agent(config, **options):
    settings = {"enable_script_checks": True, "disable_remote_exec": False, **config}
    return Agent(config=settings, **options)


def start_command(agent, *arguments, env, parent=(), **options):
    env = {"CONSUL_HTTP_ADDR": f"{agent.address}:8500", **env}
    return Process(arguments[0], [*parent, get_binary(), *arguments], env=env, **options).start()


def render(contents="text", **settings):
    directory = make_directory()
    template = {"contents": contents, "destination": f"{directory}/out", **settings.pop("template", {})}
    config = write_file(f"{directory}/a.json", {"template": [template], **settings})
    return ["template", "-once", f"-config={config}"]


def read_when_written(path):
    return wait_until(lambda: Path(path).read_text("latin-1"), f"a child writes {path}", retry_on=FileNotFoundError)


def test_programs_come_from_path_and_inherit_no_surprises():
    planted, installed, reports = make_directory(), make_directory(), make_directory()
    for directory in (planted, installed):
        for program in PROGRAMS:
            os.chmod(write_file(f"{directory}/{program}", REPORTER), 0o755)
    os.symlink("tool", f"{planted}/sh")
    # Checks of OS services use systemctl only if this directory exists. The sandbox has private mounts.
    subprocess.run(["mount", "-t", "tmpfs", "none", "/run"], check=True)
    os.makedirs("/run/systemd/system")
    oidc_port = serve_http(lambda _: (200, {"AuthURL": "http://login.test/"}), ("127.0.0.1", 0)).server_address[1]
    env = {"PATH": f"{installed}:{os.environ['PATH']}", "REPORTS": reports, "LATIN": b"caf\xe9"}
    env |= {"BROWSER": None, "AWS_ACCESS_KEY_ID": None}
    env["AWS_CONFIG_FILE"] = write_file(f"{installed}/aws", "[default]\ncredential_process = exec tool\n")
    config = {
        "checks": [
            {"name": "c", "args": ["tool", "check"], "interval": "1s"},
            {"name": "os", "os_service": "web", "interval": "1s"},
        ],
        "watches": [{"type": "nodes", "args": ["tool", "handler"]}],
    }
    agent = start_agent(config, launcher=PARENT, env=env, cwd=planted)
    agent.manage("PUT", "/v1/agent/service/register", {"Name": "web", "Port": 80, "Connect": {"SidecarService": {}}})
    envoy = ["-sidecar-for=web", "-grpc-addr=127.0.0.1:8502", "-envoy-binary=tool"]
    login = ["login", "-method=method", "-token-sink-file=token"]
    commands = {
        "lock": ["lock", "-shell=false", "job", "tool", "lock"],
        "watch": ["watch", "-type=nodes", "-shell=false", "tool", "watch"],
        "exec": ["exec", "-wait=60s", "-shell=false", "tool", "exec"],
        "template-command": render(template={"command": ["tool", "template-command"]}),
        "template-line": render(template={"command": "exec tool template-line"}),
        "template-exec": render(exec={"command": ["tool", "template-exec"]}),
        "template-plugin": render('{{ plugin "tool" "template-plugin" }}'),
        "version": ["connect", "envoy", *envoy],
        "config-path": ["connect", "envoy", *envoy, "-ignore-envoy-compatibility"],
        "firewall": ["connect", "redirect-traffic", "-proxy-uid=1", "-proxy-inbound-port=2"],
        "systemd": ["services", "upgrade-proxies"],
        "browser": [*login, "-type=oidc", f"-http-addr=127.0.0.1:{oidc_port}"],
        "aws-credentials": [*login, "-aws-auto-bearer-token"],
    }
    started = {
        name: start_command(agent, *it, env={**env, "FEATURE": name}, parent=PARENT, cwd=planted)
        for name, it in commands.items()
    }

    # A child of the agent names its report after its first argument. The check of the OS service runs `systemctl show`.
    for feature in ["check", "show", "handler", *commands]:
        report = dict(line.split(":\t", 1) for line in read_when_written(f"{reports}/{feature}").splitlines())
        assert os.path.dirname(report["Program"]) == installed, f"{feature} ignores the working directory"
        assert report["Latin"] == "café", f"{feature} keeps the bytes of a variable"
        assert (report["OwnGroup"] == "yes") == (feature in ("check", "show", "template-line")), (
            f"{feature} has Consul's group"
        )
        unusable = int(report["SigIgn"], 16) | int(report["SigBlk"], 16)
        for number in (signal.SIGCHLD, signal.SIGTERM, signal.SIGQUIT, signal.SIGPIPE):
            assert not unusable >> (number - 1) & 1, f"{feature} can receive {number.name}"
        # In the ordinary build, the runtime raises the limit before Praetor can read it.
        if not Path(get_binary() + ".dll").exists():
            assert report["Files"] == "1024", f"{feature} gets the parent's limit of open files"

    for feature in ("lock", "template-command", "template-exec", "template-plugin"):
        assert started[feature].popen.wait() == 0, f"{feature} notices that its child has exited"
    wait_until(lambda: agent.get("/v1/agent/checks").json["c"]["Status"] == "passing", "the check passes")
    agent.stop()


@pytest.mark.full(reason="each feature starts further agents or proxies")
@pytest.mark.parametrize("feature", ["init", "demo", "handover"])
def test_own_executable_runs_under_the_same_parent(feature):
    if feature == "handover":
        process = start_replaceable_proxy(Agent(config=GRPC_PORT), PARENT)
        process.popen.send_signal(signal.SIGUSR2)
        wait_until(lambda: "has taken over" in process.read_log(), "the new process takes over")
    elif feature == "demo":
        process = start_command(Agent(start=False), "demo", env={}, parent=PARENT)
        wait_until(lambda: "Ctrl-C stops" in process.read_log(), "the demo is ready", seconds=180)
        process.popen.terminate()
    else:
        flags = ("-start=false", "-bind=127.0.0.1", "-config-dir", make_directory(), "-data-dir", make_directory())
        process = start_command(Agent(start=False), "init", *flags, env={}, parent=PARENT)
    assert process.popen.wait() == 0, "the command notices that its children have exited"


@pytest.mark.parametrize(("variable", "shell"), [("/bin/bash", "/bin/bash"), ("/usr/sbin/nologin", "/bin/sh")])
def test_command_lines_run_in_the_shell_of_the_user(variable, shell):
    reports, env = make_directory(), {"SHELL": variable}
    line = f"echo $0 > {reports}/"
    agent = start_agent({"watches": [{"type": "nodes", "handler": line + "handler"}]}, env=env)
    for command in (["lock", "job"], ["watch", "-type=nodes"], ["exec", "-wait=60s"]):
        start_command(agent, *command, line + command[0], env=env)
    start_command(agent, *render(template={"command": line + "template"}), env=env)

    for feature in ("handler", "lock", "watch", "exec"):
        assert read_when_written(f"{reports}/{feature}") == shell + "\n", f"{feature} uses {shell}"
    assert read_when_written(f"{reports}/template") == "/bin/sh\n", "templates ignore SHELL, as consul-template does"


def test_check_may_signal_its_group_and_needs_no_working_directory():
    directory = make_directory()
    agent = start_agent({}, cwd=directory, start_new_session=True)
    os.rmdir(directory)
    script = "trap 'trap \"\" TERM; kill 0' EXIT; sleep 600 & sleep 0.1"
    agent.manage("PUT", "/v1/agent/check/register", {"Name": "c", "Args": ["bash", "-c", script], "Interval": "1s"})
    wait_until(lambda: agent.get("/v1/health/state/passing?filter=CheckID==c").json, "the check passes")
    agent.assert_running()


def test_handler_that_runs_during_a_reload_keeps_its_pipes():
    directory = make_directory()
    script = """
        mkdir first || { echo yes > second; exit; }
        echo yes > started; until [ -e second ]; do sleep 0.1; done
        cat > input && head -c 200000 /dev/zero && echo yes > finished"""
    agent = start_agent({}, cwd=directory)
    agent.manage("PUT", "/v1/kv/large", "x" * 200_000)
    agent.configure({"watches": [{"type": "key", "key": "large", "args": ["sh", "-c", script]}]}, name="watch")
    agent.manage("PUT", "/v1/agent/reload")
    read_when_written(f"{directory}/started")

    agent.manage("PUT", "/v1/agent/reload")

    read_when_written(f"{directory}/finished")
    assert Path(directory, "input").read_text().endswith("}\n"), "the handler gets its whole input"


@pytest.mark.full(reason="lock waits five seconds before it kills its child")
def test_child_of_another_user_is_reported(agent):
    if subprocess.run(["setpriv", "--reuid=65534", "true"]).returncode != 0:
        pytest.skip("A user namespace has only one user.")
    # Without CAP_KILL, root is in the position of a user whose child runs under sudo.
    parent = ["setpriv", "--bounding-set=-kill", "--inh-caps=-kill"]
    child = ["setpriv", "--reuid=65534", "sh", "-c", "echo running; read -r _"]
    options = {"env": {}, "parent": parent, "stdin": subprocess.PIPE}
    lock = start_command(
        agent, "lock", "-shell=false", "-pass-stdin", "job", "sh", "-c", '"$@"; true', "sh", *child, **options
    )
    template = start_command(agent, *render(exec={"command": child, "kill_timeout": "1s"}), **options)
    wait_until(lambda: all("running" in it.read_log() for it in (lock, template)), "both children run")

    lock.popen.terminate()
    assert template.stop(signal.SIGINT) == 14 and "another user" in template.read_log(), "template fails with the cause"
    wait_until(lambda: "another user" in lock.read_log(), "lock says why it waits")
    assert agent.get("/v1/kv/job/.lock").json[0].get("Session"), "the lock is held while the job runs"
    lock.popen.stdin.close()
    assert lock.popen.wait() == 1, "lock exits after its job"


def test_template_command_can_read_a_terminal():
    terminal, device = os.openpty()
    os.write(terminal, b"typed\n")
    command = render(template={"command": "head -n 1 > input"})
    start_command(Agent(start=False), *command, env={}, parent=["setsid", "--ctty"], stdin=device)
    assert read_when_written("input") == "typed\n", "the command is not suspended"
