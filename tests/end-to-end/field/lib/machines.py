"""Agents that `init` and `join` set up."""

from acl import *


class Machine(AclAgent):
    def __init__(self, which, node, own=None, bind=None, env=None):
        self.host, self.node, self.files, self.data, self.log = address(which), node, temp(), temp(), f"{temp()}/log"
        self.bind, self.env = bind or self.host, env or {}
        self.configure({"client_addr": self.host, **(own or {})}, name="server")

    def set_up(self, command, *arguments, input=None):
        return self.cli(
            command,
            "-start=false",
            "-config-dir",
            self.files,
            "-data-dir",
            self.data,
            "-node",
            self.node,
            "-bind",
            self.bind,
            *arguments,
            input=input,
        )

    def arguments(self):
        return ["-config-dir", self.files]

    def start(self, wait=True):
        super().start(wait=False)
        AGENTS.append(self)
        if not wait:
            return
        check(
            until(lambda: self.node in self.cli("catalog", "nodes").out, 0.3),
            f"{self.node} is in the catalog",
            self.output()[-600:],
        )

    def init(self, *arguments, input=None):
        """Starts a cluster, whose management token all commands and `manage` then use. Gives the join tokens for servers and for clients."""
        got = self.set_up("init", *arguments, input=input)
        check(got.returncode == 0, f"init sets up {self.node}", got.err) or done()
        self.printed = printed = got.out
        ROOT["X-Consul-Token"] = os.environ["CONSUL_HTTP_TOKEN"] = re.search(r"TOKEN=(\S+)", printed)[1]
        self.start()
        return re.findall(r"`praetor join -`.*\n +(\S+)", printed)
