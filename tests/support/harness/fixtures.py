"""The pytest plugin, which tests/pytest.ini loads. Each test runs in a sandbox, and a failed test shows its logs."""

import os
import re
import shutil
import ssl
import subprocess

import pytest

from harness import waiting
from harness.acl import AclAgent, build_acl_config
from harness.agents import Agent
from harness.clusters import start_cluster
from harness.files import REPOSITORY, get_binary, make_directory
from harness.sandbox import describe_logs, enter_sandbox
from harness.tls_sockets import IsolatedTlsSocket


@pytest.fixture(autouse=True)
def sandbox(monkeypatch):
    """The private network of the test. The value is its temporary directory, which is also the working directory."""
    monkeypatch.setenv("PRAETOR_BINARY", os.path.abspath(get_binary()))
    monkeypatch.setattr(ssl.SSLContext, "sslsocket_class", IsolatedTlsSocket)
    with enter_sandbox() as directory:
        monkeypatch.chdir(directory)
        yield directory


@pytest.fixture
def agent():
    """A single server with the default configuration, on host 0."""
    return Agent()


@pytest.fixture
def acl_agent():
    """A single server with ACLs that deny by default, on host 0."""
    return AclAgent(config=build_acl_config())


@pytest.fixture
def servers():
    """A cluster of three voters, on the hosts 0 to 2."""
    return start_cluster()


@pytest.fixture
def small_disk(sandbox):
    """The path of an empty file system with 128 MiB. Use it as a data directory that `faults.fill_disk` can fill."""
    path = make_directory()
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=128m", "none", path], check=True)
    yield path
    subprocess.run(["umount", "--lazy", path], check=True)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call():
    yield
    if waiting.failures:
        raise waiting.failures[0]


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    report = yield
    directory = item.funcargs.get("sandbox")
    if report.failed and directory and directory.exists():
        kept = _keep_logs(directory, item.name)
        report.sections.append(("Logs", f"{describe_logs(directory)}\nThe complete logs are in {kept}."))
    return report


def _keep_logs(directory, test_name):
    kept = REPOSITORY / "artifacts/logs" / re.sub(r"\W", "_", test_name)
    shutil.rmtree(kept, ignore_errors=True)
    kept.mkdir(parents=True)
    for log in directory.glob("*.log"):
        shutil.copy(log, kept)
    return kept
