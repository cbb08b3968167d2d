"""What the cases about access control share: a server that denies by default, and its policies and tokens."""

import uuid

from field import *

ROOT = {"X-Consul-Token": "root"}


def acl_config(tokens=None, **keys):
    tokens = {"initial_management": "root", "agent": "root", **(tokens or {})}
    return {"acl": {"enabled": True, "default_policy": "deny", "tokens": tokens, **keys}}


def header(token):
    return {"X-Consul-Token": token["SecretID"]}


class AclAgent(Agent):
    def ready(self):
        """Asks with the management token, since the anonymous token sees no nodes."""
        if self.process.poll() is not None:
            sys.exit("the agent ended:\n" + self.output()[-3000:])
        try:
            return "serfHealth" in self.get(f"/v1/health/node/{self.node}", headers=ROOT).text
        except (OSError, http.client.HTTPException):
            return False

    def manage(self, method, path, body=None):
        """The JSON answer to a request with the management token. An error ends the case, so that no check passes for lack of data."""
        got = self.request(method, path, body, headers=ROOT)
        if got.status != 200:
            sys.exit(f"WRONG {method} {path}: {got}")
        return got.json if got.body else None

    def policy(self, rules):
        return self.manage("PUT", "/v1/acl/policy", {"Name": uuid.uuid4().hex, "Rules": rules})

    def token(self, rules, **fields):
        return self.manage("PUT", "/v1/acl/token", {"Policies": [{"ID": self.policy(rules)["ID"]}], **fields})

    def root_cli(self, *command):
        return self.cli(*command, env={"CONSUL_HTTP_TOKEN": "root"})
