#!/usr/bin/env bash
# Sets up the three kinds of gateway with the commands of the guide, sends calls through each, and removes them.
source "$(dirname "$0")/guides.bash"
machines s1=10.0.0.11 c1=10.0.0.21 db=10.0.0.50 west=10.0.0.60

for host in s1 c1; do
  at "$host" bash -ec 'useradd --system consul; install -d -o consul /etc/consul.d /opt/consul; mkdir -p /run/systemd/system /etc/systemd/system
    cp deploy/systemd/* /etc/systemd/system; install -o consul -m 0640 deploy/package/consul.hcl /etc/consul.d'
  at "$host" install "$binary" /usr/bin/consul
done
at s1 install -m 0644 /dev/stdin /etc/consul.d/peering.hcl <<<'addresses { grpc_tls = "0.0.0.0" }'
at s1 praetor init >"$work/init"
at s1 export "$(grep -o 'CONSUL_HTTP_TOKEN=.*' "$work/init")"
at c1 praetor join "$(grep -o 'praetor1+client.*' "$work/init")"

background() {
  on "$@" >>"$work/$1.log" 2>&1 &
  started+=($!)
  disown
}
# serve HOST ADDRESS PORT: runs a web server that responds with the name of its host.
serve() {
  mkdir "$work/$1.site"
  echo "hello from $1" >"$work/$1.site/index.html"
  background "$1" python3 -m http.server "$3" --bind "$2" --directory "$work/$1.site"
}
# The clients trust only the newest certificate.
new_certificate() {
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=shop -addext subjectAltName=DNS:shop.example.com \
    -out "$work/files/shop.pem" -keyout "$work/files/shop-key.pem" 2>/dev/null
}
shop_responds() { output 'hello from c1' follow "$1" 'curl -fsS' 's/curl/curl --noproxy "*" --cacert shop.pem/'; }

serve c1 127.0.0.1 8080
serve db 10.0.0.50 5432
at c1 env CONSUL_HTTP_TOKEN="$(at s1 praetor services token web -node c1)" praetor services add web -port 8080 -mesh
guide docs/howto/add-a-gateway.md

echo "= API gateway"
new_certificate
follow s1 'intention create edge web'
eventually "the gateway forwards TCP" shop_responds s1
follow s1 'gateway remove'
follow s1 service-defaults
follow s1 'gateway token' >"$work/token"
follow c1 EDGE_TOKEN "s/\$EDGE_TOKEN/$(cat "$work/token")/"
eventually "a gateway that was added with its own token forwards HTTP" shop_responds c1
follow s1 'intention create edge web' /intention/d
new_certificate
fails shop_responds s1
follow 's1 c1' 'gateway update'
fails at c1 runuser -u consul -- cat /etc/consul-proxy/tls/edge/tls.pem
for host in s1 c1; do eventually "$host serves the new certificate" shop_responds "$host"; done
output 'Kept the configuration' follow s1 'gateway remove'
fails shop_responds s1
shop_responds c1

echo "= Terminating gateway"
follow s1 'gateway add terminating'
follow c1 'services update'
eventually "web reaches the external service" output 'hello from db' at c1 curl -fsS localhost:5432

echo "= Mesh gateway"
follow s1 'gateway add mesh'
start west -dev -bind 10.0.0.60 -datacenter west
eventually "the other cluster has a CA" on west praetor connect ca get-config
on west praetor peering establish -name east -peering-token "$(at s1 praetor peering generate-token -name west)"
at s1 praetor services export -name web -consumer-peers west
at s1 praetor config write - <<<'Kind = "service-intentions", Name = "web", Sources = [{ Name = "shop", Peer = "west", Action = "allow" }]'
on west curl -fsS -X PUT localhost:8500/v1/agent/service/register -d '{"Name": "shop", "Connect": {"SidecarService": {"Proxy":
  {"Upstreams": [{"DestinationName": "web", "DestinationPeer": "east", "LocalBindPort": 9191}]}}}}'
background west praetor connect proxy -sidecar-for shop
eventually "the other cluster calls web" output 'hello from c1' on west curl -fsS localhost:9191

echo "= Removal"
at c1 praetor gateway remove -token-file /etc/consul-proxy/edge.token edge | tee "$work/removed"
at s1 praetor acl token delete -accessor-id "$(grep -oE '[0-9a-f-]{36}' "$work/removed")"
for name in edge egress border; do at s1 praetor gateway remove "$name"; done
fails on west curl -fs localhost:9191
for kind in api-gateway http-route tcp-route file-system-certificate terminating-gateway; do
  count 0 . at s1 praetor config list -kind "$kind"
done
count 0 'edge|egress|border' at s1 bash -ec 'praetor acl token list; praetor acl policy list; praetor catalog services; ls -R /etc/consul-proxy' >/dev/null
followed
