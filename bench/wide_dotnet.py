"""The operations of wide.py that use the .NET packages. Praetor.ClientBench performs them at the client agent."""

import os
import subprocess
from pathlib import Path

from wide_cluster import Cluster, Unsupported, key

PROGRAM = Path(__file__).resolve().parents[1] / "artifacts/bin/Praetor.ClientBench/debug/Praetor.ClientBench.dll"


def read_key(c: Cluster) -> bytes:
    return send_request(c, f"key {key(c.random.randrange(c.keys))}")


def read_healthy_instances(c: Cluster) -> bytes:
    return send_request(c, f"health {c.service()}")


def load_configuration(c: Cluster) -> bytes:
    return send_request(c, f"configuration app/{c.random.randrange(50)}")


def send_request(c: Cluster, request: str) -> bytes:
    """Returns one byte for each byte, instance or setting that the program has read."""
    # The first call of a row starts the program, and that call is not measured.
    if not c.followers:
        c.followers.append(start_program(c))
    program = c.followers[0]
    assert program.stdin and program.stdout
    program.stdin.write(f"{request}\n".encode())
    program.stdin.flush()
    reply = program.stdout.readline()
    if not reply:
        raise Unsupported(f"Praetor.ClientBench has exited during the request '{request}'")
    return bytes(int(reply))


def start_program(c: Cluster) -> subprocess.Popen[bytes]:
    if not PROGRAM.exists():
        raise Unsupported("Praetor.ClientBench is not built. Run `dotnet build bench/Praetor.ClientBench`.")
    environment = dict(os.environ, CONSUL_HTTP_ADDR=f"127.0.0.1:{c.client.http}", CONSUL_HTTP_TOKEN=c.token)
    return subprocess.Popen(["dotnet", PROGRAM], stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=environment)
