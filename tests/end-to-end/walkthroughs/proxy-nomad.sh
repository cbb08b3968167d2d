#!/usr/bin/env bash
# docs/howto/run-the-built-in-proxy-in-nomad.md, with its own job. A real Nomad runs the job in bridge mode, first without ACLs and then with them.
source "$(dirname "$0")/guides.bash"
source "$(dirname "$0")/nomad.bash"
machines plain=10.0.0.11 secure=10.0.0.12
guide docs/howto/run-the-built-in-proxy-in-nomad.md

# last_response HOST: what the task web has printed last.
last_response() { follow "$1" 'nomad alloc logs' | tail -n 1; }

start plain -dev -hcl 'ports { grpc_tls = -1 }'
eventually "the agent runs" at plain consul kv put ready 1
start_nomad plain
follow plain '# mesh.nomad.hcl'
follow plain 'nomad job run'
eventually "web reaches api through the two sidecars" output 'Hello from api' last_response plain
at plain nomad job stop -purge -detach mesh
eventually "the job's services are gone" count 0 'web|api' at plain consul catalog services

token=7a1f0c52-90d4-4be1-8c36-5d2e6f4a9b10
start secure -dev -hcl 'ports { grpc_tls = -1 }' -hcl "acl { enabled = true, default_policy = \"deny\", tokens { initial_management = \"$token\", agent = \"$token\" } }"
at secure export CONSUL_HTTP_TOKEN=$token
eventually "the agent with ACLs runs" at secure consul kv put ready 1
start_nomad secure 'consul {
  service_identity {
    aud = ["consul.io"]
    ttl = "1h"
  }
}'
at secure nomad setup consul -y -jwks-url http://127.0.0.1:4646/.well-known/jwks.json >/dev/null
at secure consul intention create -allow web api
flag=$(block 'si_token' | tr -d '\r')
follow secure '# mesh.nomad.hcl' "s|\"connect\", \"proxy\",|& ${flag#* }|"
follow secure 'nomad job run'
eventually "web reaches api with the tokens that Nomad has got" output 'Hello from api' last_response secure
at secure consul intention delete web api
eventually "the sidecar of api follows a change of the intentions" output 'web => api' at secure nomad alloc logs -job -task connect-proxy-api -group api mesh
at secure nomad job stop -purge -detach mesh
eventually "the job's services are gone" count 0 'web|api' at secure consul catalog services
followed
