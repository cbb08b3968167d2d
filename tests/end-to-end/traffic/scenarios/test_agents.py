"""How the built-in proxy finds its agent."""

from traffic import *


def sidecar(t, name, *flags):
    return t.spawn(name, [t.options.binary, "connect", "proxy", *flags])


@scenario
def agent_on_another_address(t):
    "A proxy that has only the HTTP address uses xDS on that host, with or without agent:read, and not a gRPC port on localhost."
    agent = t.agent(acl=True)
    agent.protocol("http"), agent.intentions("api", {"*": "allow"}), agent.native("api")
    other = Backend("another agent", ("127.0.0.1", 8502))
    for name, can_read in {"web": False, "cron": True}.items():
        service = agent.service(name, ["api"], start=False)
        sidecar(
            t,
            name,
            "-sidecar-for",
            name,
            "-http-addr",
            f"{agent.ip}:8500",
            "-token",
            ROOT_TOKEN if can_read else service.token,
        )
        t.reaches(service.to("api"), "api")
        t.check(
            "x-envoy-upstream-service-time" in dict(service.to("api").get().headers),
            f"{name} carries HTTP, which needs xDS",
        )
    t.equal(other.accepted, 0, "connections to localhost")


@scenario
def agent_on_an_unusual_port(t):
    "If the token cannot read the agent's ports and the usual port is closed, the warning recommends -grpc-addr."
    agent = t.agent(acl=True, ports={"grpc": 9502, "grpc_tls": -1})
    web = agent.service("web", start=False)
    sidecar(t, "web", "-sidecar-for", "web", "-http-addr", f"{agent.ip}:8500", "-token", web.token)
    t.until(
        lambda: f"{agent.ip}:8502 accepts no connection. Pass the port with -grpc-addr" in t.text("web.log"),
        "the log gives the advice",
    )


@scenario
def agent_through_a_grpc_socket(t):
    "As in Nomad's bridge mode, a proxy runs with only a Unix socket for gRPC. With -service it does not try the HTTP API."
    agent = t.agent()
    agent.native("api")

    def relay(near):
        far = socket.create_connection((agent.ip, 8502))

        def copy(source, to):
            while data := source.recv(65536):
                to.sendall(data)

        threading.Thread(target=copy, args=[far, near], daemon=True).start()
        copy(near, far)

    path, application = t.path("consul_grpc.sock"), Backend("an application on the HTTP port", ("127.0.0.1", 8500))
    Backend("Nomad", path, tcp=relay)
    for name, flags in {"web": ["-service", "web"], "cron": ["-http-addr", "127.0.0.1:1"]}.items():
        service = agent.service(name, ["api"], start=False)
        sidecar(t, name, "-proxy-id", f"{name}-sidecar-proxy", "-grpc-addr", f"unix://{path}", *flags)
        t.reaches(service.to("api"), "api")
    t.equal(application.accepted, 0, "connections to the HTTP port")
    t.equal(
        ["pass -service" in t.text(f"{name}.log") for name in ("web", "cron")],
        [False, True],
        "whether the logs recommend -service",
    )
