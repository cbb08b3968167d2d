"""Reports about which configuration files are read, and about metrics for Prometheus."""

import os
import re
import shutil

from harness.agents import Agent
from harness.files import make_directory, write_file
from harness.waiting import wait_until

SCRAPE = {"Accept": "application/openmetrics-text;version=1.0.0,text/plain;version=0.0.4;q=0.5,*/*;q=0.1"}


def test_which_files_are_read_and_prometheus_metrics():
    # The links are those of a Kubernetes volume.
    volume = make_directory()
    write_file(f"{volume}/..version/meta.json", {"node_meta": {"from": "volume"}})
    os.symlink("..version", f"{volume}/..data")
    os.symlink("..data/meta.json", f"{volume}/meta.json")
    agent = Agent(
        "-config-dir",
        volume,
        config={
            "protocol": 3,
            "telemetry": {
                "prometheus_retention_time": "1h",
                "disable_hostname": True,
                "filter_default": False,
                "prefix_filter": ["+consul.kvs"],
            },
        },
    )
    assert agent.get("/v1/agent/members").json[0]["Tags"]["vsn"] == "3", "the agent announces the configured protocol"

    # https://github.com/hashicorp/consul/issues/3753
    assert agent.get("/v1/agent/self").json["Meta"].get("from") == "volume", (
        "#3753: a file is read through nested symbolic links"
    )

    # https://github.com/hashicorp/consul/issues/3685
    directory = make_directory()
    write_file(f"{directory}/agent.json", {"data_dir": make_directory(), "bind_addr": agent.address})
    write_file(f"{directory}/ca.pem", "-----BEGIN CERTIFICATE-----")
    got = agent.run_cli("validate", directory)
    assert got.returncode == 0, "#3685: a certificate in the configuration directory is skipped"

    # https://github.com/hashicorp/consul/pull/15107
    staged = shutil.copy(f"{directory}/agent.json", f"{make_directory()}/agent.json20171025")
    got = agent.run_cli("validate", staged)
    assert got.returncode == 1 and "unknown extension" in got.err, (
        "#15107: the error for a named file says that its extension is unknown"
    )

    # https://github.com/voxpupuli/puppet-consul/issues/376
    got = agent.run_cli("validate", "-config-format=json", staged)
    assert got.returncode == 0, "#376: -config-format validates a file with a temporary name"

    # https://github.com/hashicorp/consul/issues/13793
    got = agent.run_cli(
        "validate",
        directory,
        write_file(
            f"{make_directory()}/comma.hcl", '{"performance": {"raft_multiplier": 1}\n"primary_datacenter": "other"}'
        ),
    )
    assert got.returncode == 1 and "comma.hcl" in got.err, (
        "#13793: a missing comma is an error also in JSON that is named .hcl"
    )

    # https://github.com/hashicorp/consul/pull/9696
    agent.put("/v1/kv/key", "value")
    wait_until(
        lambda: "consul_kvs_apply_count 1" in agent.get("/v1/agent/metrics", headers=SCRAPE).text,
        "#9696: the Accept header selects the Prometheus format",
    )

    # https://github.com/hashicorp/consul/issues/21831
    got = re.findall(r"^consul_(?!kvs).*", agent.get("/v1/agent/metrics?format=prometheus").text, re.M)
    assert got == [], f"#21831: filter_default and prefix_filter apply to the Prometheus format: {got[:5]}"
