"""Agents with ACLs that deny by default, and their policies and tokens."""

import uuid

from harness.agents import Agent

ROOT_TOKEN = "root"
ROOT = {"X-Consul-Token": ROOT_TOKEN}
READ_ALL = 'service_prefix "" { policy = "read" }\nnode_prefix "" { policy = "read" }\n'


def build_acl_config(tokens=None, **settings):
    """Returns a configuration in which ROOT_TOKEN is the management token and the agent token."""
    tokens = {"initial_management": ROOT_TOKEN, "agent": ROOT_TOKEN, **(tokens or {})}
    return {"acl": {"enabled": True, "default_policy": "deny", "tokens": tokens, **settings}}


def build_token_header(token):
    """Returns the HTTP headers for a token that the API has returned."""
    return {"X-Consul-Token": token["SecretID"]}


class AclAgent(Agent):
    """An agent whose configuration comes from `build_acl_config`. `get`, `put` and `run_cli` add no token."""

    management_token = ROOT_TOKEN

    @property
    def management_headers(self):
        return {"X-Consul-Token": self.management_token}

    def create_policy(self, rules):
        return self.manage("PUT", "/v1/acl/policy", {"Name": uuid.uuid4().hex, "Rules": rules})

    def create_token(self, rules, **fields):
        return self.manage("PUT", "/v1/acl/token", {"Policies": [{"ID": self.create_policy(rules)["ID"]}], **fields})

    def create_service_secret(self, service):
        """Creates a token with the identity of a service, and returns its secret ID."""
        return self.manage("PUT", "/v1/acl/token", {"ServiceIdentities": [{"ServiceName": service}]})["SecretID"]

    def run_root_cli(self, *arguments):
        return self.run_cli(*arguments, env={"CONSUL_HTTP_TOKEN": self.management_token})
