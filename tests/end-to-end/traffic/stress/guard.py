"""Builds tls_guard.c, which reports when two threads use one TLS connection at the same time."""

import re
import subprocess
from pathlib import Path

from harness.files import make_directory

LIBRARY = "libssl.so.guard"


def build_tls_guard():
    """Returns the environment variables with which .NET loads the guard instead of OpenSSL."""
    directory = make_directory()
    source = Path(__file__).with_name("tls_guard.c")
    libraries = ["-Wl,--no-as-needed", "-l:libssl.so.3", "-l:libcrypto.so.3"]
    subprocess.run(["gcc", "-shared", "-fPIC", "-O2", "-o", f"{directory}/{LIBRARY}", source, *libraries], check=True)
    return {"DOTNET_OPENSSL_VERSION_OVERRIDE": "guard", "LD_LIBRARY_PATH": directory}


def has_tls_guard(process):
    return LIBRARY in Path(f"/proc/{process.pid}/maps").read_text()


def find_overlaps(log):
    """Returns the guard's reports, such as "SSL_read ran during SSL_shutdown"."""
    return re.findall(r"tls-guard: (.*)", log)
