#!/usr/bin/env bash
# docs/howto/federate-through-gateways.md. Two datacenters with the same addresses, each on a bridge of its own; a third bridge connects their
# gateways. dc1 has one server, so that it forgets the other datacenter when that restarts, and dc2 three, so that its leader changes.
source "$(dirname "$0")/guides.bash"
machines a1=10.0.0.1 ga=10.0.0.9 b1=10.0.0.1 b2=10.0.0.2 b3=10.0.0.3 gb=10.0.0.9
network() { ip -n "$prefix-bridge" link "$@"; }
for name in dc2 wan; do
  network add "$name" type bridge
  network set "$name" up
done
for host in b1 b2 b3 gb; do network set dev "$host" master dc2; done
for host in ga=1 gb=2 b1=11 b2=12 b3=13; do
  ip -n "$prefix-${host%=*}" link add eth1 type veth peer name "wan-${host%=*}" netns "$prefix-bridge"
  ip -n "$prefix-${host%=*}" addr add "198.51.100.${host#*=}/24" dev eth1
  ip -n "$prefix-${host%=*}" link set eth1 up
  network set dev "wan-${host%=*}" master wan up
done

cd "$work/files"
export CONSUL_HTTP_TOKEN=11111111-2222-4333-8444-555555555555
cat >common.hcl <<END
encrypt = "$(consul keygen)"
acl { enabled = true, default_policy = "deny", tokens { agent = "$CONSUL_HTTP_TOKEN" } }
tls { internal_rpc { ca_file = "consul-agent-ca.pem", verify_incoming = true, verify_outgoing = true, verify_server_hostname = true } }
primary_gateways_interval = "2s"
END
run() {
  start "$1" -data-dir="$work/data-$1" -advertise='{{ GetInterfaceIP "eth0" }}' -retry-join=10.0.0.1 -retry-join=10.0.0.2 -retry-interval=1s -config-file=common.hcl \
    -hcl "tls { internal_rpc { cert_file = \"$1.pem\", key_file = \"$1-key.pem\" } }" "${@:2}"
}
primary() { run a1 -server -bootstrap -config-file=primary.hcl -hcl "acl { tokens { initial_management = \"$CONSUL_HTTP_TOKEN\" } }"; }
secondary() { run "$1" -server -bootstrap-expect=3 -config-file=secondary.hcl; }
# gateway HOST NUMBER: starts the gateway of the guide at 198.51.100.NUMBER.
gateway() { follow "$1" -expose-servers "s/100.1:/100.$2:/; s#gateway.log 2>&1 &#$work/HOST-gateway.log 2>\&1 \& echo \$! >HOST-gateway.pid#"; }
# calls WHEN HOST...: a1 writes in dc2 and each host in dc1, and each value is read where it belongs.
calls() {
  local host
  eventually "$1: dc1 writes in dc2" on a1 consul kv put -datacenter=dc2 from/a1 "$1"
  for host in "${@:2}"; do
    eventually "$1: $host has it" output "^$1\$" on "$host" consul kv get from/a1
    eventually "$1: $host writes in dc1" on "$host" consul kv put -datacenter=dc1 "from/$host" "$1"
    eventually "$1: dc1 has it" output "^$1\$" on a1 consul kv get "from/$host"
  done
}
api() { on "$1" curl -fs -m 10 -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" "localhost:8500/v1/$2" "${@:3}"; }
gateway_checks() { api "$1" internal/federation-states | jq -r '.[].MeshGateways[]?.Checks[] | select(.ServiceID != "") | .Status'; }
all_alive() { for host in a1 b1; do eventually "$1: $host sees four servers" count 4 'alive +server' on "$host" consul members -wan; done; }

guide docs/howto/federate-through-gateways.md
follow a1 'tls ca create'
follow a1 '-node server1' s/server1/HOST/g
follow 'b1 b2 b3' '-node server1' 's/server1/HOST/g; s/dc1/dc2/g'
for host in ga gb; do
  consul tls cert create -client -dc "$host" >/dev/null
  mv "$host-client-consul-0.pem" "$host.pem"
  mv "$host-client-consul-0-key.pem" "$host-key.pem"
done
follow a1 '# primary.hcl'
primary
run ga -datacenter=dc1 -grpc-port=8502
eventually "dc1 takes the token" on ga consul acl token read -self
follow ga 'policy create' >/dev/null
gateway ga 1

follow b1 '# secondary.hcl' "s/SECRET/$(cat replication.token)/"
for host in b1 b2 b3; do secondary "$host"; done
run gb -datacenter=dc2 -grpc-port=8502 -hcl 'primary_datacenter = "dc1"'
eventually "dc2 reaches dc1 without a gateway of its own" on gb consul kv put -datacenter=dc1 early 1
gateway gb 2
eventually "dc1 learns the gateway of dc2, and calls it" on a1 consul catalog nodes -datacenter=dc2
follow a1 'members -wan'
followed

# From here on only the gateways are connected. A reset ends the direct connections, whose loss would take a minute to notice.
for host in a1 b1; do eventually "$host knows both gateways as healthy" count 2 '^passing$' gateway_checks "$host"; done
for host in b1 b2 b3; do on "$host" nft 'add table ip cut; add chain ip cut out { type filter hook output priority 0; }; add rule ip cut out oifname eth1 tcp dport 8443 reject with tcp reset'; done
for host in b1 b2 b3; do network set dev "wan-$host" nomaster; done
all_alive joined
calls joined b1 b2 b3
eventually "the catalog of dc2" count 4 'dc2$' on ga consul catalog nodes -datacenter=dc2
eventually "a subscription, which is gRPC" output '"Node":"b3"' api ga 'health/service/consul?dc=dc2&cached'
eventually "a snapshot" on ga consul snapshot save -datacenter=dc2 dc2.snap
eventually "a query of the WAN pool gets a response from all" output '\[4/4\]' on a1 consul keyring -list

on a1 consul intention create -allow web api
api gb agent/service/register -X PUT -d '{"Name": "api", "Port": 8500, "Connect": {"SidecarService": {"Address": "10.0.0.9"}}}'
api ga agent/service/register -X PUT -d '{"Name": "web", "Connect": {"SidecarService": {"Proxy": {"Upstreams": [
  {"DestinationName": "api", "Datacenter": "dc2", "LocalBindPort": 9191, "MeshGateway": {"Mode": "local"}}]}}}}'
for side in ga=web gb=api; do
  on "${side%=*}" consul connect proxy -sidecar-for "${side#*=}" >"$work/${side#*=}.log" 2>&1 &
  started+=($!)
done
eventually "the intention is replicated" output allow api gb 'config/service-intentions/api?stale'
eventually "a service of dc1 calls one of dc2" output 10.0.0.3:8300 on ga curl -fs -m 5 localhost:9191/v1/status/peers

# A client agent's certificate has the same CA, and must not open the WAN pool; without a certificate there is no
# response.
cat >caller.py <<'END'
import socket, ssl, sys
context = ssl.create_default_context(cafile="consul-agent-ca.pem")
context.verify_flags = 0
context.set_alpn_protocols([sys.argv[1]])
if sys.argv[2:]:
    context.load_cert_chain("gb.pem", "gb-key.pem")
try:
    with context.wrap_socket(socket.create_connection(("198.51.100.1", 8443), 20), server_hostname="a1.server.dc1.consul") as tls:
        tls.send(b"\x82\xadServiceMethod\xabStatus.Ping\xa3Seq\x01\x80")
        print("responded" if tls.recv(1) else "closed")
except (ssl.SSLError, ConnectionError):
    print("closed")
END
eventually "a client agent's certificate may call" output responded on gb python3 caller.py consul/rpc-single shown
output closed on gb python3 caller.py consul/rpc-single
output closed on gb python3 caller.py consul/wan-gossip/stream shown
eventually "the log says why it may not gossip" grep -q 'tried to send gossip' "$work/a1.log"

at gb kill -9 "$(cat gb-gateway.pid)"
eventually "without the gateway of dc2 a call fails" fails on a1 consul kv put -datacenter=dc2 lost 1
gateway gb 2
calls "gateway restarted" b1 b2 b3

first=$(leader b1 b2 b3)
stop "$first" KILL
dc2_servers="b1 b2 b3"
read -ra others <<<"${dc2_servers/$first/}"
calls "leader of dc2 killed" "${others[@]}"
api gb agent/service/register -X PUT -d '{"Kind": "mesh-gateway", "Name": "spare", "Port": 1}'
eventually "the new leader publishes its gateways" output '"spare"' api a1 internal/federation-state/dc2
eventually "and gets them back" output '"spare"' api gb internal/federation-state/dc2
secondary "$first"

stop a1 KILL
primary
calls "leader of dc1 restarted" b1 b2 b3
all_alive "at the end"
