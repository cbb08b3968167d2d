"""Reports about which token an agent uses for its own work, and about replacing that token."""

from acl import *

folder = temp()
a = AclAgent(config=acl_config(enable_token_persistence=True))
web = a.token('service "web" { policy = "write" }')["SecretID"]
reader = a.token('key_prefix "" { policy = "read" } event_prefix "" { policy = "read" }')["SecretID"]
a.manage("PUT", "/v1/kv/one", "watched")


def reload(tokens, **keys):
    a.configure({**acl_config(tokens, enable_token_persistence=True), **keys})
    a.manage("PUT", "/v1/agent/reload")


# https://github.com/hashicorp/consul/issues/4025
reload({"config_file_service_registration": web}, service={"name": "web"})
check(
    until(lambda: a.manage("GET", "/v1/catalog/service/web")),
    "4025: a service from a file is registered without a default token",
)
got = a.put("/v1/agent/service/register", {"Name": "web"})
check(got.status == 403, "4025: clients do not get the rights of the token for files", got)

# https://github.com/hashicorp/consul/issues/10723
check(status(a.dig("web.service.consul")) == "NXDOMAIN", "10723: DNS does not use the agent token")
policy = a.policy('node_prefix "" { policy = "read" } service_prefix "" { policy = "read" }')
a.manage("PUT", "/v1/acl/token/00000000-0000-0000-0000-000000000002", {"Policies": [{"ID": policy["ID"]}]})
check(until(lambda: a.short("web.service.consul") == [a.host]), "10723: DNS answers once the anonymous token may read")

# https://github.com/hashicorp/consul/issues/3474
events = write(f"{folder}/events", "")
reload({}, watches=[{"type": "event", "name": "deploy", "token": reader, "args": ["sh", "-c", f"cat >> {events}"]}])
# The event is fired repeatedly, because nothing shows when the watch has started.
received = until(lambda: a.manage("PUT", "/v1/event/fire/deploy") and "deploy" in open(events).read())
check(received, "3474: a watch in a file receives events with its own token")

# https://github.com/hashicorp/consul/issues/7663
check(a.get("/v1/kv/one").status == 403, "7663: the key is refused without a default token")
keys = write(f"{folder}/keys", "")
reload({"default": reader}, watches=[{"type": "key", "key": "one", "args": ["sh", "-c", f"cat >> {keys}"]}])
check(a.get("/v1/kv/one").status == 200, "7663: a reload applies a new default token")

# https://github.com/hashicorp/consul/issues/3470
check(until(lambda: '"one"' in open(keys).read()), "3470: a watch without a token uses the default token")
reload({})
check(a.get("/v1/kv/one").status == 403, "7663: a reload removes a default token that is no longer in the file")

# https://github.com/hashicorp/consul/issues/4333
a.manage("PUT", "/v1/agent/token/default", {"Token": reader})
a.stop(signal.SIGKILL)
a.start()
check(a.get("/v1/kv/one").status == 200, "4333: a token that was set through the API survives a crash")
done()
