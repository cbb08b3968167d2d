"""Operators replace certificates, CAs and TLS settings without a restart.

Expected: both ports follow, and files that cannot be used change nothing.

https://github.com/hashicorp/consul/issues/2584
https://github.com/hashicorp/consul/pull/4204
https://github.com/hashicorp/consul/issues/4187
https://github.com/hashicorp/consul/issues/167
https://github.com/hashicorp/consul/pull/12548
"""

import os
import ssl
from pathlib import Path

import pytest

from harness.agents import Agent
from harness.files import make_directory, write_file
from harness.pki import CA_EXTENSIONS, HTTPS_PORT, RPC_PORT, issue_certificate, try_tls_request
from harness.waiting import wait_until

SERVER = "subjectAltName=DNS:server.dc1.consul"


@pytest.mark.full(reason="it waits until the agent finds changed files")
def test_certificates_are_replaced_in_a_running_agent():
    old, new = issue_certificate("old", "old", CA_EXTENSIONS), issue_certificate("new", "new", CA_EXTENSIONS)
    for name, ca in ("first", "old"), ("second", "old"), ("third", "new"):
        issue_certificate(name, name, SERVER, ca)
    live, trusted = make_directory(), make_directory()

    def mount(name):
        """Replaces the files as Kubernetes does in a volume: one link changes, and the files' times do not."""
        directory = make_directory()
        for suffix in "pem", "key":
            os.utime(write_file(f"{directory}/tls.{suffix}", Path(f"{name}.{suffix}").read_text()), (0, 0))
        os.symlink(directory, f"{live}/next")
        os.rename(f"{live}/next", f"{live}/data")

    def reload(**keys):
        agent.configure({**base, **keys})
        return agent.put("/v1/agent/reload")

    def try_both_ports(**how):
        return {try_tls_request(agent, port, **how) for port in (HTTPS_PORT, RPC_PORT)}

    mount("first")
    for suffix in "pem", "key":
        os.symlink(f"data/tls.{suffix}", f"{live}/tls.{suffix}")
    write_file(f"{trusted}/old.pem", old)
    base = {
        "ca_path": trusted,
        "cert_file": f"{live}/tls.pem",
        "key_file": f"{live}/tls.key",
        "ports": {"https": HTTPS_PORT},
        "auto_reload_config": True,
    }
    agent = Agent(config=base)
    assert try_both_ports() == {Path("first.pem").read_text()}, "both ports show the first certificate"
    mount("second")
    wait_until(
        lambda: try_both_ports() == {Path("second.pem").read_text()},
        "#12548: the agent finds files behind a changed link",
    )
    mount("first")
    assert reload().status == 200 and try_both_ports() == {Path("first.pem").read_text()}, (
        "#2584: a reload takes the files at once"
    )

    write_file(f"{live}/tls.key", Path("second.key").read_text())
    got = reload()
    assert got.status == 500 and try_both_ports() == {Path("first.pem").read_text()}, (
        "#4204: a key of another certificate changes nothing"
    )
    os.remove(f"{live}/data/tls.key")
    got = reload()
    assert got.status == 500 and "tls.key" in got.text and try_both_ports() == {Path("first.pem").read_text()}, (
        "#4204: a missing key changes nothing, and the error names it"
    )
    mount("first")
    reload(tls_min_version="tls13")
    assert try_both_ports(version=ssl.TLSVersion.TLSv1_2) == {None} and None not in try_both_ports(), (
        "#4204: a reload raises the lowest version"
    )

    base["auto_reload_config"], base["verify_incoming"] = False, True
    reload()
    assert try_both_ports() == try_both_ports(certificate="third") == {None} and None not in try_both_ports(
        certificate="second"
    ), "#4204: a reload turns verify_incoming on"
    write_file(f"{trusted}/new.pem", new)
    reload()
    assert None not in try_both_ports(certificate="second") | try_both_ports(certificate="third"), (
        "#4187: both CAs in ca_path are trusted"
    )
    mount("third")
    os.remove(f"{trusted}/old.pem")
    reload()
    assert try_both_ports(certificate="second") == {None} and try_both_ports(certificate="third") == {
        Path("third.pem").read_text()
    }, "#4187: the removed CA is no longer trusted"
    reload(
        ca_path="",
        ca_file=write_file(f"{live}/bundle.pem", f"# the old one\n{old}\nsubject=new\n{new}".replace("\n", "\r\n")),
    )
    assert None not in try_both_ports(certificate="second") | try_both_ports(certificate="third"), (
        "#167: ca_file holds two CAs, with comments and Windows line ends"
    )
