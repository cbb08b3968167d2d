"""An API gateway has not started, lacks a permission, finds its port in use, serves an expired certificate, and finally stops.
Expected: `status` and `troubleshoot call` name the gateway and the cause, until each fault is repaired."""

# full: a gateway has 20 seconds to connect
import socket

import pki
from mesh import run_proxy
from verdicts import *

own_network()
agent = single_server()


def write_entry(kind, name, **fields):
    agent.manage("PUT", "/v1/config", {"Kind": kind, "Name": name, **fields})


def write_certificate(name, days):
    pem = pki.issue(name, f"{name}.test", f"subjectAltName=DNS:{name}.test", days=days)
    write_entry("inline-certificate", name, Certificate=pem, PrivateKey=pki.read(f"{name}.key"))


def both_report(pattern, what):
    reports(agent, 3, pattern, f"status reports {what}")
    got = agent.cli("troubleshoot", "call", "edge", "api").out
    check(re.search(pattern, got, re.S), f"troubleshoot call reports {what}", got)


names = ("blog", "shop", "wiki")
for name in names:
    write_certificate(name, days=90)
tls = {"Certificates": [{"Kind": "inline-certificate", "Name": name} for name in names]}
write_entry("service-defaults", "api", Protocol="http")
write_entry("api-gateway", "edge", Listeners=[{"Name": "public", "Port": 9443, "Protocol": "http", "TLS": tls}])
write_entry("http-route", "all", Parents=[{"Name": "edge"}], Rules=[{"Services": [{"Name": "api"}]}])
token = agent.manage("PUT", "/v1/acl/token", {"ServiceIdentities": [{"ServiceName": "edge"}]})
agent.put("/v1/agent/service/register", {"Kind": "api-gateway", "Name": "edge", "Port": 8443}, headers=header(token))
both_report("CRITICAL  edge: The gateway has stopped", "a gateway that has never started")

proxy = run_proxy(agent, "-gateway", "api", "-register", "-service", "edge", "-token", token["SecretID"])
clears(agent, "gateway-down", "the gateway has started")
both_report("edge: The gateway has no listener.*mesh:read", "the missing permission")
squatter = socket.create_server(("0.0.0.0", 9443))
template = {"TemplateName": "builtin/api-gateway", "TemplateVariables": {"Name": "edge"}}
agent.manage("PUT", f"/v1/acl/token/{token['AccessorID']}", {"TemplatedPolicies": [template]})
both_report("cannot listen on .*9443: Address already in use", "the port that is in use")
squatter.close()
check(until(lambda: socket.socket().connect_ex((agent.host, 9443)) == 0), "the advised policy opens the port")
clears(agent, "gateway-no-listener", "the gateway listens")

write_certificate("shop", days=0)
both_report("edge: A certificate .* shop expired at 20", "the expired certificate")
write_certificate("shop", days=90)
clears(agent, "gateway-certificate", "the certificate is replaced")

proxy.terminate()
both_report("CRITICAL  edge: The gateway has stopped", "the stopped gateway")
agent.manage("PUT", "/v1/agent/service/deregister/edge")
clears(agent, "gateway-down", "the gateway is retired")
done()
