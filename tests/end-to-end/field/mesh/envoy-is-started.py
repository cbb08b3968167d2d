"""`connect envoy` starts a stand-in for Envoy, which reports what it got; gateways register themselves; `connect expose` changes entries."""

# full: about thirty commands
from acl import *

STAND_IN = """#!/usr/bin/env python3
import json, os, signal, sys
if sys.argv[1:] == ["--version"]:
    print(f"\\nenvoy  version: 0123abc/{os.environ['VERSION']}/Clean/RELEASE/BoringSSL\\n")
    sys.exit()
signal.signal(signal.SIGTERM, lambda *_: os._exit(42))
file = sys.argv[2]
print(json.dumps({"pid": os.getpid(), "args": sys.argv[1:], "links": os.stat(file).st_nlink, "bootstrap": open(file).read()}), flush=True)
while "--wait" in sys.argv:
    signal.pause()
sys.exit(7)
"""
a = AclAgent(config=acl_config())
folder = temp()
os.chmod(write(os.path.join(folder, "envoy"), STAND_IN), 0o755)
a.manage("PUT", "/v1/agent/service/register", {"Name": "web", "Port": 80, "Connect": {"SidecarService": {}}})
secret = a.manage("PUT", "/v1/acl/token", {"ServiceIdentities": [{"ServiceName": "web"}]})["SecretID"]
# A program of that name in the working directory must not be run.
os.chdir(temp())
os.chmod(write("./envoy", "#!/bin/sh\nexit 1\n"), 0o755)
ENV = {
    "PATH": f"{folder}:{os.environ['PATH']}",
    "VERSION": "1.26.4",
    "CONSUL_GRPC_ADDR": f"{a.host}:8502",
    "CONSUL_HTTP_ADDR": f"{a.host}:8500",
}
SIDECAR = [
    "connect",
    "envoy",
    "-sidecar-for",
    "web",
    "-token-file",
    write(os.path.join(folder, "token"), secret + "\n"),
]
envoy = lambda *more, **env: a.cli(*SIDECAR, *more, env={**ENV, **env})

run = envoy("--", "-l", "debug")
got = json.loads(run.out)
check(run.returncode == 7, "the exit code is Envoy's", run)
check(
    got["args"][:1] + got["args"][2:] == ["--config-path", "--disable-hot-restart", "-l", "debug"],
    "Envoy gets the options behind --",
    got["args"],
)
check(
    got["bootstrap"] + "\n" == envoy("-bootstrap").out and f'"{secret}"' in got["bootstrap"],
    "it reads the bootstrap, with the token of the file",
)
check(got["links"] == 0, "the bootstrap is in no folder", got["links"])
check(
    "--disable-hot-restart" not in json.loads(envoy("--", "--restart-epoch", "1").out)["args"],
    "hot restarts stay on for a user who manages them",
)

process = subprocess.Popen([BINARY, *SIDECAR, "--", "--wait"], env={**os.environ, **ENV}, stdout=subprocess.PIPE)
check(json.loads(process.stdout.readline())["pid"] == process.pid, "Envoy replaces the process")
process.terminate()
check(process.wait() == 42, "and gets its signals")

for version in "1.23.0", "1.99.0-dev", "2.0.0", "unknown":
    check(envoy(VERSION=version).returncode == 7, f"version {version} is started")
run = envoy(VERSION="1.22.11")
check(run.returncode == 1 and "1.22.11 is not supported" in run.err, "an older one is refused", run)
check(envoy("-ignore-envoy-compatibility", VERSION="1.22.11").returncode == 7, "unless the flag says otherwise")
for flags in (), ("-ignore-envoy-compatibility",):
    run = envoy("-envoy-binary", "/none", *flags)
    check(run.returncode == 1 and "/none: No such file" in run.err, "a missing program is named", run)


def gateway(*flags):
    run = a.root_cli("connect", "envoy", "-bootstrap", "-grpc-addr", ":8502", "-register", "-proxy-id", "g", *flags)
    check(run.returncode == 0, f"a gateway registers with {' '.join(flags)}", run)
    return a.manage("GET", "/v1/agent/service/g")


got = gateway(
    "-gateway=mesh", "-address", '{{ "127.0.0.1" }}:8443', "-wan-address", "198.18.0.1:443", "-expose-servers"
)
check(
    (
        got["Service"],
        got["Address"],
        got["Port"],
        got["TaggedAddresses"]["wan"],
        got["Meta"],
        got["Proxy"].get("Config"),
    )
    == (
        "mesh-gateway",
        "127.0.0.1",
        8443,
        {"Address": "198.18.0.1", "Port": 443},
        {"consul-wan-federation": "1"},
        None,
    ),
    "with its addresses",
    got,
)
check(a.manage("GET", "/v1/agent/checks")["service:g"]["Type"] == "tcp", "and a check")
got = gateway("-gateway=mesh", "-address=127.0.0.1:8443", "-wan-address=127.0.0.1:443")["Proxy"]["Config"]
check(
    got == {"envoy_gateway_no_default_bind": True, "envoy_gateway_bind_tagged_addresses": True},
    "it listens on a WAN address of its machine",
    got,
)
got = gateway("-gateway=terminating", "-address=192.0.2.1:1", "-bind-address=a=0.0.0.0:5")["Proxy"]["Config"]
check(got["envoy_gateway_bind_addresses"] == {"a": {"Address": "0.0.0.0", "Port": 5}}, "or where it is told to", got)

expose = lambda service, *flags: a.root_cli(
    "connect", "expose", "-ingress-gateway=in", f"-service={service}", "-port=80", *flags
)
a.manage("PUT", "/v1/config", {"Kind": "proxy-defaults", "Name": "global", "Config": {"protocol": "http"}})
a.manage("PUT", "/v1/config", {"Kind": "ingress-gateway", "Name": "in", "Meta": {"k": "v"}, "TLS": {"Enabled": True}})
for service, host in ("web", "old.example"), ("api", "api.example"), ("default/web", "web.example"):
    run = expose(service, "-protocol=http", f"-host={host}")
    check("Successfully updated" in run.out and run.returncode == 0, f"{service} is exposed as {host}", run)
got = a.manage("GET", "/v1/config/ingress-gateway/in")
check(
    [(it["Name"], it["Hosts"]) for it in got["Listeners"][0]["Services"]]
    == [("web", ["web.example"]), ("api", ["api.example"])]
    and got["Meta"] == {"k": "v"}
    and got["TLS"]["Enabled"],
    "the entry keeps what it had",
    got,
)
check(a.root_cli("intention", "check", "in", "api").out == "Allowed\n", "the gateway may call the service")
a.manage("PUT", "/v1/connect/intentions/exact?source=in&destination=api", {"Action": "deny"})
run = expose("api", "-protocol=http", "-host=api.example")
check(
    "already exposed" in run.out and "already exists" in run.out and "denies" in run.err,
    "a second run changes nothing, not even a deny",
    run,
)
check("conflicting protocol" in expose("db").err, "another protocol on the port is refused")

run = a.cli("troubleshoot", "ports", "-ports=8500,1")
check(
    re.fullmatch(rf"TCP: Port 8500 on {a.host} is open\nTCP: Port 1 on {a.host} is closed.*\n", run.out),
    "troubleshoot ports tells open from closed",
    run,
)
done()
