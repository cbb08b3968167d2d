#!/usr/bin/env bash
# Drives the parts of a published executable that differ between platforms. See README.md.
#
#   tests/end-to-end/platforms/smoke.sh linux|darwin|windows|wine [EMULATOR...] /ABSOLUTE/PATH/praetor
source "$(dirname "$0")/lib.sh"
system=${1/wine/windows}
praetor=("${@:2}")
shell='"/bin/sh", "-c"'
[ "$system" != windows ] || shell='"cmd", "/C"'

start_agent() {
  "${praetor[@]}" agent -config-file agent.hcl "$@" >>agent.log 2>&1 &
  expect "a leader" 8300 get status/leader
}

start_client() {
  "${praetor[@]}" agent -data-dir client -node client -bind 127.0.0.2 -client 127.0.0.2 -retry-join 127.0.0.1 \
    -hcl "$(grep encrypt agent.hcl)" "$@" >>client.log 2>&1 &
}

end_agents() {
  for pid in $(jobs -p); do kill -KILL "$pid" || true; done
  wait
} 2>/dev/null

cat >agent.hcl <<HCL
server = true
bootstrap = true
node_name = "smoke"
data_dir = "data"
bind_addr = "127.0.0.1"
encrypt = "$(head -c 32 /dev/urandom | base64)"
enable_local_script_checks = true
disable_remote_exec = false
telemetry { prometheus_retention_time = "60s", enable_host_metrics = true }
check { name = "script", args = [$shell, "echo script ran"], interval = "3s" }
HCL

start_agent
expect "a script check" '"Output":"script ran' get health/state/passing
put agent/service/register '{"Name": "web", "Address": "192.0.2.7"}'
expect "DNS over UDP" 192.0.2.7 dig +short -p 8600 @127.0.0.1 web.service.consul
expect "DNS over TCP" 192.0.2.7 dig +short +tcp -p 8600 @127.0.0.1 web.service.consul
expect "the report of the machine" "\"os\":\"$system\".*\"Disk\":.*\"total\":[1-9]" get agent/host
expect "metrics" '^process_resident_memory_bytes [1-9]' get 'agent/metrics?format=prometheus'
expect "the lock of the data directory" "another process is using" "${praetor[@]}" agent -config-file agent.hcl
expect "exec" "smoke: from a shell" "${praetor[@]}" exec echo from a shell

# One more than are retained, so that one is deleted.
for round in 1 2 3; do
  expect "write $round" true put kv/before "round $round"
  expect "snapshot $round" 200 get snapshot -o saved.snap -w '%{http_code}'
done
expect "a restore" Restored "${praetor[@]}" snapshot restore saved.snap
expect "a write after it" true put kv/after logged

end_agents
# A line that was cut off makes the agent replace this file.
printf 'clock' >>data/serf/local.snapshot
start_agent
expect "the snapshot after a kill" "round 3" "${praetor[@]}" kv get before
expect "the log after a kill" logged get 'kv/after?raw'
expect "the service after a kill" 192.0.2.7 get agent/services

start_client
expect "a client agent, with encrypted gossip" logged curl -sS -m 60 'http://127.0.0.2:8500/v1/kv/after?raw'

if [ "$1" = wine ]; then
  echo "left out: TLS, because Wine does not implement the import of a private key"
  exit
fi

end_agents
expect "a CA" Saved "${praetor[@]}" tls ca create
expect "a server's certificate" Saved "${praetor[@]}" tls cert create -server
expect "a client's certificate" Saved "${praetor[@]}" tls cert create -client
for role in server client; do
  cat >"$role-tls.hcl" <<HCL
ports { https = 8501 }
tls {
  defaults {
    ca_file = "consul-agent-ca.pem"
    cert_file = "dc1-$role-consul-0.pem"
    key_file = "dc1-$role-consul-0-key.pem"
    verify_outgoing = true
  }
  internal_rpc { verify_incoming = true, verify_server_hostname = true }
}
HCL
done
start_agent -config-file server-tls.hcl
# On Windows, curl would ask for a revocation list, which this CA does not have.
expect "HTTPS for curl" 8300 curl -sS -m 60 --ssl-no-revoke --cacert consul-agent-ca.pem https://localhost:8501/v1/status/leader
expect "HTTPS for the command line" logged "${praetor[@]}" kv get -http-addr https://localhost:8501 -ca-file consul-agent-ca.pem after
expect "no trust in an unknown CA" "unknown authority" "${praetor[@]}" kv get -http-addr https://localhost:8501 after
start_client -config-file client-tls.hcl
expect "RPC with mTLS" logged curl -sS -m 60 'http://127.0.0.2:8500/v1/kv/after?raw'
expect "a leaf certificate of the service mesh" "BEGIN CERTIFICATE" curl -sS -m 60 http://127.0.0.2:8500/v1/agent/connect/ca/leaf/web
