"""The runner, and what a scenario gets as `t`: agents, services, proxies, gateways and checks."""

import argparse
import base64
import concurrent.futures
import glob
import hashlib
import http.client
import itertools
import json
import math
import os
import shutil
import signal
import socket
import ssl
import subprocess
import sys
import tempfile
import threading
import time
import traceback
import wire
from wire import *

SCENARIOS = {}
ROOT_TOKEN = "7a1f0c52-90d4-4be1-8c36-5d2e6f4a9b10"
os.environ["PATH"] += ":/usr/sbin:/sbin"


def scenario(function=None, needs=(), beyond=None, seconds=120):
    """needs: h2, root, or programs. beyond: what keeps its t.better() checks from holding on the reference:
    "agent" (Consul 1.16.4), "proxy" (Envoy), or "nothing". seconds: how long it may take beside its waits."""

    def add(function):
        function.needs, function.beyond, function.seconds = needs, beyond, seconds
        SCENARIOS[function.__name__.replace("_", "-")] = function
        return function

    return add(function) if function else add


class Stop(Exception):
    pass


class Agent:
    """One server, alone in its datacenter. With acl=True the default is deny, for tokens and so for intentions."""

    def __init__(self, t, datacenter="dc1", acl=False, lasting=False, ca=(), **config):
        self.t, self.datacenter, self.acl, self.ip = t, datacenter, acl, f"10.77.0.{next(t.numbers)}"
        self.node = config.get("node_name", f"node-{datacenter}")
        config = {
            "datacenter": datacenter,
            "node_name": self.node,
            "bind_addr": self.ip,
            "client_addr": self.ip,
            "log_level": "info",
            "ports": {"grpc": 8502, "grpc_tls": 8503},
            "peering": {"enabled": True},
            "disable_update_check": True,
            "connect": {"enabled": True, "ca_config": {"csr_max_per_second": 0, **dict(ca)}},
            **config,
        }
        if acl:
            config["acl"] = {
                "enabled": True,
                "default_policy": "deny",
                "tokens": {"initial_management": ROOT_TOKEN, "agent": ROOT_TOKEN},
            }
        if lasting:
            config = {
                "server": True,
                "bootstrap": True,
                "data_dir": t.path(self.node),
                "performance": {"raft_multiplier": 1},
                **config,
            }
        self.command = [t.options.agent, "agent", "-config-file", t.write(f"{self.node}.json", json.dumps(config))] + [
            "-dev"
        ] * (not lasting)
        self.start()

    def start(self):
        self.process = self.t.spawn(self.node, self.command)
        self.t.until(lambda: self.ask("GET", "/v1/connect/ca/roots")[1]["Roots"], f"{self.node} has a CA", times=2)
        self.t.until(lambda: self.ask("GET", "/v1/catalog/nodes")[1][0]["Node"], f"{self.node} is in its catalog")
        self.domain = self.api("GET", "/v1/connect/ca/roots")["TrustDomain"]

    def ask(self, method, path, body=None):
        link = http.client.HTTPConnection(self.ip, 8500, timeout=40)
        try:
            link.request(
                method,
                path,
                None if body is None else json.dumps(body),
                {"X-Consul-Token": ROOT_TOKEN} if self.acl else {},
            )
            response = link.getresponse()
            text = response.read().decode()
            self.t.refusal = f"{method} {path} gave {response.status} {text}" if response.status != 200 else None
            return response.status, json.loads(text) if text and response.status == 200 else text
        finally:
            link.close()

    def api(self, method, path, body=None):
        status, answer = self.ask(method, path, body)
        if status != 200:
            raise Stop(f"{method} {path} {json.dumps(body)[:300]} gave {status} {answer}")
        return answer

    def config(self, kind, name=None, **fields):
        self.api("PUT", "/v1/config", {"Kind": kind, **({"Name": name} if name else {}), **fields})

    def protocol(self, protocol, **fields):
        """The protocol of all services."""
        self.config("proxy-defaults", "global", Config={"protocol": protocol}, **fields)

    def intentions(self, destination, sources, **fields):
        """sources: {name: "allow", "deny" or a list of permissions}. A name may be "name@peer"."""
        self.config(
            "service-intentions",
            destination,
            **fields,
            Sources=[
                {
                    **dict(zip(["Name", "Peer"], name.split("@"))),
                    "Action" if isinstance(rule, str) else "Permissions": rule,
                }
                for name, rule in sources.items()
            ],
        )

    def routes(self, name, *routes):
        """Each route is (HTTP match, destination)."""
        self.config(
            "service-router",
            name,
            Routes=[{"Match": {"HTTP": match}, "Destination": destination} for match, destination in routes],
        )

    def spiffe(self, name):
        return f"spiffe://{self.domain}/ns/default/dc/{self.datacenter}/svc/{name}"

    def roots(self):
        return self.t.write(
            f"roots-{next(self.t.numbers)}.pem",
            "\n".join(r["RootCert"] for r in self.api("GET", "/v1/connect/ca/roots")["Roots"]),
        )

    def leaf(self, name):
        leaf, number = self.api("GET", f"/v1/agent/connect/ca/leaf/{name}"), next(self.t.numbers)
        return self.t.write(f"leaf-{number}.pem", leaf["CertPEM"]), self.t.write(
            f"leaf-{number}.key", leaf["PrivateKeyPEM"]
        )

    def service(self, name, upstreams=(), **named):
        """An instance with a backend and a sidecar."""
        return Service(self, name, upstreams, **named)

    def native(self, name, **named):
        """An instance that speaks the mesh's TLS itself. Only the caller's proxy is then on the path."""
        return Service(self, name, kind="native", **named)

    def outside(self, name, **named):
        """An instance that is not in the mesh."""
        return Service(self, name, kind="outside", **named)

    def proxy(self, name, flags, token=None):
        options = self.t.options
        flags = [*flags, "-http-addr", f"{self.ip}:8500"] + (["-token", token] if token else [])
        if options.xds:
            flags += ["-grpc-addr", f"{self.ip}:8502", "-admin-bind", f"127.0.0.1:{19000 + next(self.t.numbers)}"]
        if not options.envoy:
            return self.t.spawn(name, [options.binary, "connect", "proxy", *flags])
        script = 'e=$1 f=$2; shift 2; "$@" >"$f" && exec "$e" -c "$f" --concurrency 1 --disable-hot-restart -l warn'
        return self.t.spawn(
            name,
            [
                "sh",
                "-c",
                script,
                "sh",
                options.envoy,
                self.t.path(f"{name}.json"),
                options.binary,
                "connect",
                "envoy",
                "-bootstrap",
                *flags,
            ],
        )

    def gateway(self, kind, name=None):
        """A gateway that registers itself. Gives its address; a mesh gateway has the next address as its WAN address. The port is 8443."""
        name, number = name or f"{kind}-gateway", next(self.t.numbers)
        ip, wan = f"10.77.2.{number}", f"10.77.3.{number}"
        self.t.sh(
            "ip", "-batch", "-", input=f"addr add {ip}/32 dev lo\naddr add {wan}/32 dev lo\n"
        )  # -register looks for them
        flags = ["-gateway", kind, "-register", "-service", name, "-address", f"{ip}:8443"] + [
            "-wan-address",
            f"{wan}:8443",
        ] * (kind == "mesh")
        gateway = Gateway(ip, wan, self.proxy(f"{name}-{self.datacenter}", flags, ROOT_TOKEN if self.acl else None))
        self.t.until(lambda: self.api("GET", f"/v1/catalog/service/{name}"), f"{name} has registered itself")
        if kind in ("mesh", "terminating"):
            # Its own check runs every 10 s, and callers wait for it. The same registration without the check is healthy at once.
            entry = self.api("GET", f"/v1/agent/service/{name}")
            again = {
                key: entry[key]
                for key in ("Kind", "ID", "Address", "Port", "TaggedAddresses", "Proxy", "Meta")
                if entry.get(key)
            }
            self.api("PUT", "/v1/agent/service/register?replace-existing-checks=true", {**again, "Name": name})
        return gateway


class Gateway:
    def __init__(self, ip, wan, process):
        self.ip, self.wan, self.process = ip, wan, process

    def port(self, port, **how):
        return Target((self.ip, port), **how)


class Service:
    """id: the instance's name in answers. upstreams: names, or definitions without a port. tcp: see Backend. tls: the backend's context.
    proxy: more fields of the sidecar's Proxy. config: its Proxy.Config. Other fields go into the registration."""

    def __init__(
        self,
        agent,
        name,
        upstreams=(),
        kind="sidecar",
        id=None,
        tcp=None,
        tls=None,
        proxy=(),
        config=(),
        local=None,
        start=True,
        **fields,
    ):
        t = agent.t
        self.agent, self.name, self.id, self.kind, self.ip = agent, name, id or name, kind, f"10.77.1.{next(t.numbers)}"
        if kind == "native":
            tls = tls or context(True, agent.leaf(name), agent.roots())
        self.backend = Backend(
            self.id, local or ("127.0.0.1" if kind == "sidecar" else self.ip, 8000 + next(t.numbers)), tcp, tls
        )
        self.port = 0 if isinstance(local, str) else self.backend.address[1]
        self.public = (self.ip, 21000 if kind == "sidecar" else self.port)
        self.token = (
            agent.api("PUT", "/v1/acl/token", {"ServiceIdentities": [{"ServiceName": name}]})["SecretID"]
            if agent.acl
            else None
        )
        check = {"CheckID": f"{self.id}-health", "Name": "health", "TTL": "1h", "Status": "passing"}
        self.registration = {"ID": self.id, "Name": name, "Address": self.ip, "Port": self.port, **fields}
        if kind == "sidecar":
            self.proxy = {"Config": {"bind_address": self.ip, **dict(config)}, **dict(proxy)}
            self.registration["Connect"] = {
                "SidecarService": {"Address": self.ip, "Port": 21000, "Checks": [check], "Proxy": self.proxy}
            }
        else:
            self.registration.update(Check=check, Connect={"Native": kind == "native"})
        self.targets = {}
        self.register(upstreams)
        if kind == "sidecar" and start:
            self.start()

    def register(self, upstreams=()):
        """Registers, or registers again with other upstreams. An upstream keeps its port."""
        definitions = []
        for one in upstreams:
            one = {"DestinationName": one} if isinstance(one, str) else dict(one)
            key = one.pop("key", one["DestinationName"])
            if "LocalBindSocketPath" in one:
                self.targets[key] = Target(one["LocalBindSocketPath"])
            else:
                one["LocalBindPort"] = self.targets.setdefault(
                    key, Target(("127.0.0.1", 9000 + next(self.agent.t.numbers)))
                ).address[1]
            definitions.append(one)
        if self.kind == "sidecar":
            self.proxy["Upstreams"] = definitions
        self.agent.api("PUT", "/v1/agent/service/register", self.registration)

    def start(self, flags=None):
        self.process = self.agent.proxy(
            f"{self.id}-sidecar-{self.agent.datacenter}", flags or ["-sidecar-for", self.id], self.token
        )

    def to(self, upstream):
        """The port on which this instance reaches an upstream."""
        return self.targets[upstream]

    def called_by(self, name, **how):
        """This instance's public port, called with the certificate of a service. Only this instance's proxy is then on the path."""
        return Target(self.public, tls=context(False, self.agent.leaf(name), self.agent.roots(), **how))

    def health(self, status):
        self.agent.api("PUT", f"/v1/agent/check/update/{self.id}-health", {"Status": status})

    def deregister(self):
        self.agent.api("PUT", f"/v1/agent/service/deregister/{self.id}")


class Run:
    def __init__(self, options, folder):
        self.options, self.folder, self.numbers = options, folder, itertools.count(1)
        self.processes, self.wrong, self.worse, self.excused, self.refusal = {}, 0, 0, False, None

    # Checks

    def check(self, held, what, seen=None):
        print(("ok    " if held else "WRONG ") + what + ("" if seen is None else f": saw {seen!r}"[:500]), flush=True)
        self.wrong += not held
        return held

    def equal(self, seen, expected, what):
        return self.check(seen == expected, f"{what} (expected {expected!r})"[:300], seen)

    def better(self, held, what, seen=None):
        """A check of a `beyond` scenario that asks for more than Consul 1.16 promises."""
        self.worse += not held
        if self.excused:
            print(
                ("ok    " if held else "known ") + what + ("" if seen is None else f": saw {seen!r}"[:500]), flush=True
            )
        else:
            self.check(held, what, seen)

    def shares(self, counts, expected, what):
        """Each share within five standard deviations, and no other outcome."""
        total, whole = sum(counts.values()), sum(expected.values())
        fits = all(
            abs(counts[k] - total * w / whole) <= 5 * math.sqrt(total * w / whole * (1 - w / whole))
            for k, w in expected.items()
        )
        return self.check(fits and set(counts) <= set(expected), f"{what} (expected {expected})", dict(counts))

    def timed(self, reply, status, seconds, what):
        """This status, not before its time, and at most 4 s after it."""
        return self.check(
            reply.status == status and seconds * 0.9 <= reply.seconds <= seconds + 4,
            f"{what} (expected {status} after {seconds} s)",
            reply,
        )

    def until(self, function, what, expected=..., times=1):
        """Polls until function() is true, or equals `expected`. Ends the scenario when the time is up or a process has ended."""
        end, pause = time.monotonic() + self.options.wait * times, 0.05
        while True:
            try:
                value = function()
                if value if expected is ... else value == expected:
                    self.check(True, what)
                    return value
            except (OSError, LookupError, TypeError, http.client.HTTPException) as error:
                value = isinstance(error, TypeError) and self.refusal or error
            self.alive()
            if time.monotonic() > end:
                raise Stop(
                    f"never: {what}"
                    + ("" if expected is ... else f" (expected {expected!r})")
                    + f": saw {value!r}"[:500]
                )
            time.sleep(pause)
            pause = min(0.3, pause * 1.2)

    def reaches(self, target, outcomes, *args, what=None, times=1, **named):
        """Waits until a row of requests has just these outcomes: a backend's name, a status, 0 for no answer, or a set of these."""
        outcomes = outcomes if isinstance(outcomes, set) else {outcomes}

        def row():
            first = target.who(*args, **named)
            return {
                first,
                *(
                    target.count(4 if len(outcomes) == 1 else 10 * len(outcomes), *args, **named)
                    if first in outcomes
                    else ()
                ),
            }

        self.until(
            row,
            what or f"requests{''.join(f' {a}' for a in args)} end at {sorted(map(str, outcomes))}",
            outcomes,
            times,
        )

    def table(self, target, rows):
        """Each row is (outcome, path[, headers[, method]])."""
        for outcome, *request in rows:
            self.equal(target.who(*request), outcome, " ".join(map(str, request))[:150])

    def note(self, what, seen):
        """Shown with -v and never judged."""
        print(f"note  {what}: {seen!r}"[:900], flush=True)

    # Files and processes

    def path(self, name):
        return os.path.join(self.folder, name)

    def write(self, name, text):
        with open(self.path(name), "w") as file:
            file.write(text)
        return self.path(name)

    def text(self, name):
        with open(self.path(name)) as file:
            return file.read()

    def sh(self, *command, input=None):
        got = subprocess.run(command, input=input, capture_output=True, text=True, cwd=self.folder)
        if got.returncode:
            raise Stop(f"{' '.join(command)}: {got.stdout}{got.stderr}")
        return got.stdout

    def spawn(self, name, command):
        with open(self.path(f"{name}.log"), "ab") as log:
            process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, cwd=self.folder)
        self.processes[process] = name
        return process

    def end(self, process):
        del self.processes[process]
        process.kill()
        process.wait()

    def alive(self):
        for process, name in self.processes.items():
            if process.poll() is not None:
                raise Stop(f"{name} ended with {process.returncode}: {self.text(name + '.log').strip()[:400]}")

    # Things to build

    def agent(self, *args, **named):
        return Agent(self, *args, **named)

    def pair(self, protocol="tcp", **named):
        """web calls api, each with a sidecar. Gives the agent, api, and web's port for api."""
        agent = self.agent()
        agent.protocol(protocol)
        api = agent.service("api", **named)
        return agent, api, agent.service("web", ["api"]).to("api")

    def two_datacenters(self):
        one = self.agent("dc1", primary_datacenter="dc1")
        two = self.agent("dc2", primary_datacenter="dc1", retry_join_wan=[one.ip], retry_interval_wan="1s")
        self.until(lambda: one.ask("GET", "/v1/catalog/nodes?dc=dc2")[0], "dc1 reaches dc2", 200)
        return one, two

    def peer(self, west, east):
        """west dials east. Each knows the other by the name of its datacenter."""
        token = self.until(
            lambda: east.ask("POST", "/v1/peering/token", {"PeerName": west.datacenter})[1]["PeeringToken"],
            "a peering token is made",
        )
        self.until(
            lambda: west.ask("POST", "/v1/peering/establish", {"PeerName": east.datacenter, "PeeringToken": token})[0],
            "the peering is established",
            200,
            times=2,
        )
        self.until(
            lambda: west.api("GET", f"/v1/peering/{east.datacenter}")["State"],
            "the peering is active",
            "ACTIVE",
            times=2,
        )

    def exported(self, west, east, address, name="web"):
        """A client with the certificate of a service of west, which asks a mesh gateway for east's api.
        Wait on this first: five failures make a sidecar leave a peer's gateway out for 30 s."""
        return Target(
            (address, 8443),
            tls=context(pair=west.leaf(name)),
            sni=f"api.default.default.{west.datacenter}.external.{east.domain}",
        )

    def nft(self, *rules, kind="nat"):
        """Rules for the packets that leave a socket. A second call replaces the rules of its kind."""
        self.sh(
            "nft",
            "-f",
            "-",
            input=f"add table ip t{kind}\nflush table ip t{kind}\n"
            f"add chain ip t{kind} out {{ type {kind} hook output priority -100; }}\n"
            + "".join(f"add rule ip t{kind} out {r}\n" for r in rules),
        )

    def capture(self, port=15001):
        """Sends the connections of clients with mark=1 to a transparent proxy. Gives a function (ip, port) for such a client."""
        self.nft(f"meta mark 1 meta l4proto tcp redirect to :{port}")
        return lambda ip, port: Target((ip, port), mark=1)

    def virtual(self, agent, name, query=""):
        return self.until(
            lambda: agent.api("GET", f"/v1/health/connect/{name}{query}")[0]["Service"]["TaggedAddresses"][
                "consul-virtual"
            ]["Address"],
            f"{name} has a virtual IP",
        )

    def certificate(self, name, names=None, issuer=None, rsa=False, days=2, more=()):
        """(certificate file, key file). Without an issuer it is a root. names: as openssl writes them, "DNS:a,URI:b"."""
        pem, key = self.path(f"{name}.pem"), self.path(f"{name}.key")
        self.sh("openssl", "genrsa", "-traditional", "-out", key, "2048") if rsa else self.sh(
            "openssl", "ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", key
        )
        extensions = [
            "basicConstraints=critical,CA:" + ("FALSE" if issuer else "TRUE"),
            "subjectKeyIdentifier=hash",
            *more,
        ]
        extensions += (
            ["extendedKeyUsage=serverAuth,clientAuth"]
            if issuer
            else ["keyUsage=critical,digitalSignature,keyCertSign,cRLSign"]
        )
        self.write(f"{name}.ext", "\n".join(extensions + [f"subjectAltName={names}"] * bool(names)))
        self.sh(
            "openssl",
            "x509",
            "-req",
            "-days",
            str(days),
            "-extfile",
            f"{name}.ext",
            "-out",
            pem,
            "-set_serial",
            str(1000 + next(self.numbers)),
            *(["-CA", issuer[0], "-CAkey", issuer[1]] if issuer else ["-key", key]),
            input=self.sh("openssl", "req", "-new", "-key", key, "-subj", f"/CN={name}"),
        )
        return pem, key


def allow(**http):
    return {"Action": "allow", "HTTP": http}


def deny(**http):
    return {"Action": "deny", "HTTP": http}


def b64(data):
    return (
        base64.urlsafe_b64encode(data if isinstance(data, bytes) else json.dumps(data).encode()).rstrip(b"=").decode()
    )


def jwt_key(t, name):
    """An RSA key. Gives the JSONWebKeySet field of a jwt-provider, and a function that signs claims."""
    key = t.path(f"{name}.key")
    t.sh("openssl", "genrsa", "-out", key, "2048")
    modulus = bytes.fromhex(t.sh("openssl", "rsa", "-in", key, "-noout", "-modulus").strip().split("=")[1])
    keys = {"keys": [{"kty": "RSA", "alg": "RS256", "kid": "one", "n": b64(modulus), "e": "AQAB"}]}

    def sign(**claims):
        text = b64({"alg": "RS256", "typ": "JWT", "kid": "one"}) + "." + b64({"exp": int(time.time()) + 3600, **claims})
        return (
            text
            + "."
            + b64(
                subprocess.run(
                    ["openssl", "dgst", "-sha256", "-sign", key], input=text.encode(), capture_output=True, check=True
                ).stdout
            )
        )

    return {"Local": {"JWKS": base64.b64encode(json.dumps(keys).encode()).decode()}}, sign


def inside(options, name, folder):
    """One scenario, in its own network. Exit code 0: passed, 1: failed, 3: fell short just as the reference is known to."""
    t, function = Run(options, folder), SCENARIOS[name]
    t.excused = {"agent": options.consul, "proxy": bool(options.envoy)}.get(function.beyond)
    try:
        t.sh(
            "ip",
            "-batch",
            "-",
            input="link set lo up\naddr add 10.77.0.254/16 dev lo\nroute add default dev lo src 10.77.0.254\n",
        )
        function(t)
        t.alive()
    except Stop as stop:
        t.check(False, str(stop))
    except Exception:
        t.check(False, traceback.format_exc(limit=-3))
    for process in list(t.processes):
        t.end(process)
    sys.stdout.flush()
    os._exit(1 if t.wrong else 3 if t.worse else 0)


def one(options, name):
    function, start = SCENARIOS[name], time.monotonic()
    have = {"h2": wire.h2, "root": os.getuid() == 0 and open("/proc/self/uid_map").read().split()[2] != "1"}
    missing = [
        {"h2": "python3-h2"}.get(n, n) for n in function.needs if not (have[n] if n in have else shutil.which(n))
    ]
    if missing:
        return "FAILED", f"FAILED {name}: it needs {', '.join(missing)}"
    folder = tempfile.mkdtemp(prefix=f"traffic-{name[:24]}-")
    with open(f"{folder}/checks.txt", "w+") as out:
        process = subprocess.Popen(
            [
                "unshare",
                "--net",
                *["--map-root-user"] * (os.getuid() != 0),
                sys.executable,
                "-B",
                sys.argv[0],
                "--inside",
                json.dumps([vars(options), name, folder]),
            ],
            stdout=out,
            stderr=out,
            start_new_session=True,
            env={
                k: v
                for k, v in os.environ.items()
                if not k.upper().startswith("CONSUL_") and not k.upper().endswith("_PROXY")
            },
        )
        RUNNING.add(process.pid)
        try:
            code = process.wait(function.seconds + 6 * options.wait)
        except subprocess.TimeoutExpired:
            code = "no end"
        end_group(process.pid)
        out.seek(0)
        lines = out.read().splitlines() + ["WRONG the scenario did not end in time"] * (code == "no end")
    verdict = {0: "passed", 3: "known"}.get(code, "FAILED")
    lines = [line for line in lines if options.verbose or not line.startswith(("ok ", "note "))]
    if verdict == "FAILED":
        lines += last_log_lines(folder)
    if options.keep:
        lines.append(f"files in {folder}")
    else:
        shutil.rmtree(folder, ignore_errors=True)
    return verdict, "\n    ".join(
        [f"{verdict} {name}{' (beyond)' * bool(function.beyond)} {time.monotonic() - start:.0f} s", *lines]
    )


def last_log_lines(directory):
    """The end of each process's log. Its timestamps show whether a process was stuck or only slow."""
    lines = [f"the scenario stopped at {time.strftime('%H:%M:%S', time.gmtime())} UTC"]
    for path in sorted(glob.glob(f"{directory}/*.log")):
        with open(path, errors="replace") as log:
            lines += [f"{os.path.basename(path)}: {line[:300]}" for line in log.read().splitlines()[-8:]]
    return lines


RUNNING = set()


def end_group(pid):
    RUNNING.discard(pid)
    try:
        os.killpg(pid, signal.SIGKILL)
    except ProcessLookupError:
        pass


def interrupted(*_):
    for pid in list(RUNNING):
        end_group(pid)
    os._exit(130)


def main(here):
    for file in sorted(glob.glob(f"{here}/scenarios/*.py")):
        known = set(SCENARIOS)
        with open(file) as source:
            exec(compile(source.read(), file, "exec"), {})
        for name in set(SCENARIOS) - known:
            SCENARIOS[name].group = os.path.basename(file)[len("test_") : -3]
    if sys.argv[1:2] == ["--inside"]:
        options, name, folder = json.loads(sys.argv[2])
        inside(argparse.Namespace(**options), name, folder)
    parser = argparse.ArgumentParser(
        description="Sends traffic through a service mesh and compares with what Consul 1.16.4 and Envoy do."
    )
    program = lambda path: os.path.abspath(shutil.which(path) or parser.error(f"cannot run {path}"))
    parser.add_argument("binary", type=program, help="gives the proxies, and the agents unless --agent does")
    parser.add_argument(
        "names", nargs="*", help="scenarios, beginnings of their names, or files of scenarios/ without .py"
    )
    parser.add_argument(
        "--envoy",
        type=program,
        metavar="PATH",
        help="the proxies are this Envoy, with the bootstrap that BINARY writes",
    )
    parser.add_argument("--agent", type=program, metavar="OTHER_BINARY")
    parser.add_argument("--wait", type=float, default=30, metavar="SECONDS", help="how long to wait for a state (30)")
    parser.add_argument("-j", "--jobs", type=int, default=1, help="scenarios at a time (1)")
    parser.add_argument("-v", "--verbose", action="store_true", help="show each check and what was seen")
    parser.add_argument("--keep", action="store_true", help="keep logs and files")
    parser.add_argument("--without", metavar="BEGINNING", help="leave out the scenarios whose names begin so")
    parser.add_argument("--list", action="store_true")
    options = parser.parse_intermixed_args()
    chosen = lambda word: (
        [word] if word in SCENARIOS else [n for n, f in SCENARIOS.items() if n.startswith(word) or f.group == word]
    )
    names = list(
        dict.fromkeys(n for word in options.names or [""] for n in chosen(word) or parser.error(f"no scenario {word}"))
    )
    names = [n for n in names if not (options.without and n.startswith(options.without))]
    if options.list:
        return print(
            "\n".join(
                f"{n}{f' (beyond: {SCENARIOS[n].beyond})' * bool(SCENARIOS[n].beyond)}: {SCENARIOS[n].__doc__}"
                for n in names
            )
        )
    says = lambda *command: subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True).stdout
    options.agent = options.agent or options.binary
    options.consul = "praetor" not in says(options.agent, "version").lower()
    options.xds = bool(options.envoy) or "-grpc-addr" in says(options.binary, "connect", "proxy", "-h")
    if not options.xds:
        print("`connect proxy -h` does not name -grpc-addr: proxies get neither -grpc-addr nor -admin-bind")
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGPIPE):
        signal.signal(number, interrupted)
    verdicts = []
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        for job in concurrent.futures.as_completed([pool.submit(one, options, name) for name in names]):
            verdicts.append(job.result()[0])
            print(job.result()[1], flush=True)
    if "known" in verdicts:
        print(f"not counted: {verdicts.count('known')} beyond the reference")
    print(f"{verdicts.count('passed')} passed, {verdicts.count('FAILED')} failed")
    sys.exit("FAILED" in verdicts)
