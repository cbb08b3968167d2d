"""Agents that `praetor init` and `praetor join` set up."""

import os
import re

from harness.acl import AclAgent


class Machine(AclAgent):
    """An agent that does not run yet. Call `init`, or call `set_up("join", TOKEN)` and then `start`.

    `config` has the operator's own settings. `bind_address` replaces the host's address for gossip and RPC.
    All machines and commands use the management token of the last `init`, which is in CONSUL_HTTP_TOKEN.
    """

    def __init__(self, host, node, config=None, bind_address=None, env=None):
        super().__init__(host=host, node=node, env=env, start=False)
        self.bind_address = bind_address or self.address
        self.init_output = ""
        self.configure({"client_addr": self.address, **(config or {})}, name="server")

    @property
    def management_token(self):
        return os.environ["CONSUL_HTTP_TOKEN"]

    @property
    def join_tokens(self):
        """The join token for servers and the join token for client agents, which `init` has printed."""
        return re.findall(r"`praetor join -`.*\n +(\S+)", self.init_output)

    def init(self, *arguments, input=b""):
        """Starts a new cluster, and returns `join_tokens`. Like an operator, it exports the management token."""
        result = self.set_up("init", *arguments, input=input)
        if result.returncode != 0:
            raise AssertionError(f"init failed on {self.node}: {result.err}")
        self.init_output = result.out
        os.environ["CONSUL_HTTP_TOKEN"] = re.search(r"TOKEN=(\S+)", result.out)[1]
        self.start()
        return self.join_tokens

    def set_up(self, command, *arguments, input=b""):
        """Runs `init` or `join` without starting the agent, and returns the CommandResult."""
        directories = ("-config-dir", self.config_dir, "-data-dir", self.data_dir)
        identity = ("-node", self.node, "-bind", self.bind_address)
        return self.run_cli(command, "-start=false", *directories, *identity, *arguments, input=input)

    def build_flags(self):
        return ["-config-dir", self.config_dir]
