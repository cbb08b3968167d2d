#!/usr/bin/env python3
"""Stands for systemctl on the hosts of guides.bash: starts, stops and reloads a service. A service gets the user, the
credential and the command of its installed unit. The agent's start ends with its READY=1, as under systemd. The output
goes to the file in SERVICE_LOG."""

import contextlib
import ctypes
import os
import pathlib
import select
import signal
import socket
import subprocess
import sys
import zlib

# As Debian's units run them.
OTHERS = {
    "dnsmasq": {
        "User": "root",
        "Type": "forking",
        "ExecStart": "dnsmasq --conf-dir=/etc/dnsmasq.d --pid-file=/run/dnsmasq.pid",
    },
    "prometheus": {
        "User": "prometheus",
        "Type": "simple",
        "ExecStart": "prometheus --config.file=/etc/prometheus/prometheus.yml",
    },
}
CLONE_NEWNS = 0x20000
TIMEOUT_SECONDS = 90  # systemd's default


def installed(name):
    template, at, instance = name.partition("@")
    path = next(
        it
        for root in ("/etc", "/usr/lib")
        if (it := pathlib.Path(f"{root}/systemd/system/{template}{at}.service")).exists()
    )
    credentials = pathlib.Path(f"/run/credentials/{name}")
    text = path.read_text().replace("%i", instance).replace("%d", str(credentials)).replace("$OPTIONS", "")
    unit = dict(line.split("=", 1) for line in text.splitlines() if "=" in line)
    if "DynamicUser" in unit:
        # As without libnss-systemd: a number that follows from the name, and no account.
        unit["User"] = unit["Group"] = 61184 + zlib.crc32(unit["User"].encode()) % 4336
        credential, source = unit["LoadCredential"].split(":")
        subprocess.run(
            ["install", "-D", "-m", "0400", "-o", str(unit["User"]), source, credentials / credential], check=True
        )
    return unit


def bind_privately(paths):
    """Applies an optional BindReadOnlyPaths to this process, and so to the service that it starts."""
    source, target = paths.removeprefix("-").split(":")
    if os.path.exists(source):
        if ctypes.CDLL(None).unshare(CLONE_NEWNS) != 0:
            sys.exit("cannot create a mount namespace")
        os.makedirs(target, exist_ok=True)
        subprocess.run(["mount", "--make-rslave", "/"], check=True)
        subprocess.run(["mount", "--bind", "--read-only", source, target], check=True)


def start(name, pid_file):
    unit = OTHERS.get(name) or installed(name)
    if "BindReadOnlyPaths" in unit:
        bind_privately(unit["BindReadOnlyPaths"])
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as notices, open(os.environ["SERVICE_LOG"], "a") as log:
        notices.bind("\0notify")
        notices.settimeout(TIMEOUT_SECONDS)
        process = subprocess.Popen(
            unit["ExecStart"].split(),
            user=unit["User"],
            group=unit.get("Group"),
            extra_groups=[],
            cwd="/",
            env={"PATH": "/usr/sbin:/usr/bin", "NOTIFY_SOCKET": "@notify"},
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=log,
        )
        if unit["Type"] == "forking":
            sys.exit(process.wait())
        pid_file.write_text(str(process.pid))
        if unit["Type"] == "notify" and select.select([notices, os.pidfd_open(process.pid)], [], [], TIMEOUT_SECONDS)[
            0
        ] != [notices]:
            sys.exit(f"{name} did not start")


def stop(pid_file):
    # It was never started, or has ended by itself, as after `consul leave`.
    with contextlib.suppress(FileNotFoundError, ProcessLookupError):
        process = os.pidfd_open(int(pid_file.read_text()))
        signal.pidfd_send_signal(process, signal.SIGTERM)
        if not select.select([process], [], [], TIMEOUT_SECONDS)[0]:
            sys.exit("the service did not stop")
    pid_file.unlink(missing_ok=True)


def main(verb, name=None, *_patterns):
    pid_file = pathlib.Path(f"/run/{name}.pid")
    if verb == "is-active":
        sys.exit(0 if pid_file.exists() else 3)
    if verb == "try-restart" and pid_file.exists():
        verb = "restart"
    if verb == "reload":
        os.kill(int(pid_file.read_text()), signal.SIGHUP)
    if verb in ("stop", "restart", "disable"):
        stop(pid_file)
    if verb in ("start", "restart", "enable"):
        start(name, pid_file)


main(*(word for word in sys.argv[1:] if not word.startswith("--")))
