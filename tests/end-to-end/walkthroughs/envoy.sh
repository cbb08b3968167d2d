#!/usr/bin/env bash
# docs/howto/run-envoy.md and route-traffic.md, with their own commands and a stand-in for Envoy.
source "$(dirname "$0")/guides.bash"
ln -s "$root/tests/end-to-end/walkthroughs/envoy.py" "$work/bin/envoy"
machines laptop=10.0.0.11
start laptop -dev
eventually "the agent runs" at laptop consul kv put ready 1

guide docs/howto/run-envoy.md
follow laptop '# web.hcl'
follow laptop 'services register'
ln -s files/web.log "$work/web.log"
eventually "the sidecar starts" grep -q 'web reaches its agent.*envoy_prometheus_metrics_listener' "$work/web.log"
follow laptop '> bootstrap.json'
eventually "only its owner reads the bootstrap" output '^600$' stat -c %a "$work/files/bootstrap.json"

follow laptop 'connect expose'
eventually "the gateway starts" grep -q 'edge reaches its agent' "$work/files/edge.log"
eventually "it may call the service" at laptop consul intention check edge web

eventually "the agent lists the proxy" output web-sidecar-proxy follow laptop 'praetor/proxies'
eventually "the upstream is followed" output '✓ Healthy endpoints' follow laptop 'troubleshoot upstreams'
eventually "the gRPC port is open" output 'Port 8502 on 127.0.0.1 is open' follow laptop 'troubleshoot ports'
follow laptop 'redirect-traffic'
eventually "the listener for metrics is excluded" output 'dport 9102 return' at laptop nft list table ip consul_proxy
followed

guide docs/howto/route-traffic.md
for file in defaults resolver splitter router limits gateway route; do follow laptop "# $file.hcl"; done
eventually "the chain has both subsets in both datacenters" output 'v1.db.*dc1.*v1.db.*dc2.*v2.db.*dc1.*v2.db.*dc2' follow laptop 'discovery-chain'
eventually "the route is bound" output 'successfully bound route' follow laptop 'config write gateway.hcl'
followed
guide docs/howto/allow-and-deny-with-intentions.md
for file in sso requests; do follow laptop "# $file.hcl"; done
for file in limits sso requests; do at laptop consul config write "$file.hcl"; done
