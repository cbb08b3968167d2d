"""Terraform's provider for Consul (`eng/setup.sh other-tools`) creates, reads and destroys the mesh's objects. A
second plan is empty: a response that differs from what was written is a change for ever
(hashicorp/terraform-provider-consul 281, 382).
"""

import os
import subprocess

import pytest

from harness.agents import Agent
from harness.files import PROGRAMS, make_directory, write_file


@pytest.mark.full(reason="it needs Terraform")
def test_terraform_manages_the_mesh():
    agent, directory = Agent(), make_directory()
    write_file(
        f"{directory}/main.tf",
        """
resource "consul_certificate_authority" "ca" {
  connect_provider = "consul"
  config_json      = jsonencode({ LeafCertTTL = "24h", IntermediateCertTTL = "8760h", PrivateKeyBits = 384 })
}
resource "consul_config_entry" "global" {
  kind        = "proxy-defaults"
  name        = "global"
  config_json = jsonencode({ Config = { foo = "bar" }, AccessLogs = {}, Expose = {}, MeshGateway = {}, TransparentProxy = {} })
}
resource "consul_config_entry_service_defaults" "http" {
  for_each = toset(["web", "api"])
  name     = each.key
  protocol = "http"
  expose { checks = false }
  mesh_gateway { mode = "" }
  transparent_proxy {
    dialed_directly        = false
    outbound_listener_port = 0
  }
}
resource "consul_config_entry_service_resolver" "web" {
  name            = consul_config_entry_service_defaults.http["web"].name
  default_subset  = "v1"
  connect_timeout = "15s"
  request_timeout = "20s"
  subsets {
    name         = "v1"
    filter       = "Service.Meta.version == v1"
    only_passing = true
  }
  failover {
    subset_name = "*"
    datacenters = ["dc2"]
  }
}
resource "consul_config_entry_service_splitter" "web" {
  name = consul_config_entry_service_resolver.web.name
  splits {
    weight         = 90
    service        = "web"
    service_subset = "v1"
  }
  splits {
    weight  = 10
    service = consul_config_entry_service_defaults.http["api"].name
  }
}
resource "consul_config_entry_service_router" "web" {
  name = consul_config_entry_service_splitter.web.name
  routes {
    match {
      http { path_prefix = "/api" }
    }
    destination {
      service         = "api"
      request_timeout = "10s"
      idle_timeout    = "1m0s"
    }
  }
}
resource "consul_config_entry_service_intentions" "api" {
  name = consul_config_entry_service_defaults.http["api"].name
  sources {
    name       = "web"
    type       = "consul"
    precedence = 9
    permissions {
      action = "allow"
      http { methods = ["GET"] }
    }
  }
}
resource "consul_intention" "db" {
  for_each         = toset(["web", "api"])
  source_name      = each.key
  destination_name = "db"
  action           = "allow"
  meta             = { owner = "me" }
}
resource "consul_config_entry" "exit" {
  kind        = "terminating-gateway"
  name        = "exit"
  config_json = jsonencode({ Services = [{ Name = "billing" }] })
}
resource "consul_config_entry" "edge" {
  kind        = "ingress-gateway"
  name        = "edge"
  config_json = jsonencode({ TLS = { Enabled = true }, Listeners = [{ Port = 8000, Protocol = "tcp", Services = [{ Name = "db", Hosts = null }] }] })
}
resource "consul_config_entry" "mesh" {
  kind        = "mesh"
  name        = "mesh"
  config_json = jsonencode({ TransparentProxy = { MeshDestinationsOnly = true } })
}
""",
    )

    def run_terraform(*command):
        environment = {
            **os.environ,
            "CONSUL_HTTP_ADDR": f"{agent.address}:8500",
            "CHECKPOINT_DISABLE": "1",
            "PATH": f"{PROGRAMS}/terraform/bin:{os.environ['PATH']}",
        }
        got = subprocess.run(
            ["terraform", *command, "-no-color"], cwd=directory, env=environment, capture_output=True, text=True
        )
        assert got.returncode == 0, f"terraform {command[0]} succeeds: {got.stdout}{got.stderr}"

    run_terraform("init", f"-plugin-dir={PROGRAMS}/terraform-provider-consul/plugins")
    run_terraform("apply", "-auto-approve")
    run_terraform("plan", "-detailed-exitcode")
    run_terraform("destroy", "-auto-approve")
    assert agent.get("/v1/connect/intentions").json == agent.get("/v1/config/service-defaults").json == [], (
        "nothing is left"
    )
