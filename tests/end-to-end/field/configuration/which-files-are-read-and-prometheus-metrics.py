"""Reports about which configuration files are read, and about metrics for Prometheus."""

from field import *

# The links are those of a Kubernetes volume.
volume = temp()
write(f"{volume}/..version/meta.json", {"node_meta": {"from": "volume"}})
os.symlink("..version", f"{volume}/..data")
os.symlink("..data/meta.json", f"{volume}/meta.json")
a = Agent(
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
check(a.get("/v1/agent/members").json[0]["Tags"]["vsn"] == "3", "the agent announces the configured protocol")

# https://github.com/hashicorp/consul/issues/3753
check(
    a.get("/v1/agent/self").json["Meta"].get("from") == "volume", "3753: a file is read through nested symbolic links"
)

# https://github.com/hashicorp/consul/issues/3685
folder = temp()
write(f"{folder}/agent.json", {"data_dir": temp(), "bind_addr": a.host})
write(f"{folder}/ca.pem", "-----BEGIN CERTIFICATE-----")
got = a.cli("validate", folder)
check(got.returncode == 0, "3685: a certificate in the configuration folder is skipped", got)

# https://github.com/hashicorp/consul/pull/15107
staged = shutil.copy(f"{folder}/agent.json", f"{temp()}/agent.json20171025")
got = a.cli("validate", staged)
check(
    got.returncode == 1 and "unknown extension" in got.err,
    "15107: the error for a named file says that its extension is unknown",
    got,
)

# https://github.com/voxpupuli/puppet-consul/issues/376
got = a.cli("validate", "-config-format=json", staged)
check(got.returncode == 0, "376: -config-format validates a file with a temporary name", got)

# https://github.com/hashicorp/consul/issues/13793
got = a.cli(
    "validate",
    folder,
    write(f"{temp()}/comma.hcl", '{"performance": {"raft_multiplier": 1}\n"primary_datacenter": "other"}'),
)
check(
    got.returncode == 1 and "comma.hcl" in got.err,
    "13793: a missing comma is an error also in JSON that is named .hcl",
    got,
)

# https://github.com/hashicorp/consul/pull/9696
a.put("/v1/kv/key", "value")
SCRAPE = {"Accept": "application/openmetrics-text;version=1.0.0,text/plain;version=0.0.4;q=0.5,*/*;q=0.1"}
check(
    until(lambda: "consul_kvs_apply_count 1" in a.get("/v1/agent/metrics", headers=SCRAPE).text),
    "9696: the Accept header selects the Prometheus format",
)

# https://github.com/hashicorp/consul/issues/21831
got = re.findall(r"^consul_(?!kvs).*", a.get("/v1/agent/metrics?format=prometheus").text, re.M)
check(got == [], "21831: filter_default and prefix_filter apply to the Prometheus format", got[:5])
done()
