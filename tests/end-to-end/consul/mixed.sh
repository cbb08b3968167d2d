#!/usr/bin/env bash
# A cluster of real Consul agents, with TLS and encrypted gossip, moves to Praetor one host at a time, back, and to
# Praetor again, while a client agent of Consul writes and a second datacenter stays with Consul. As root:
#
#   CONSUL_BINARY=PATH PRAETOR_BINARY=PATH tests/end-to-end/consul/mixed.sh
#
# It uses only keys and commands that Consul has had since 1.7. README.md beside it says where to get one.
source "$(dirname "$0")/../walkthroughs/lib.sh"
real=${CONSUL_BINARY:?names an executable of Consul}
hosts s1=10.77.9.11 s2=10.77.9.12 s3=10.77.9.13 c1=10.77.9.21 c2=10.77.9.22 far=10.77.9.31
declare -A address=([s1]=10.77.9.11 [s2]=10.77.9.12 [s3]=10.77.9.13 [c1]=10.77.9.21 [c2]=10.77.9.22 [far]=10.77.9.31)

cd "$work"
consul tls ca create >/dev/null
consul tls cert create -server -dc dc1 >/dev/null
consul tls cert create -client -dc dc1 >/dev/null
consul tls cert create -server -dc dc2 >/dev/null
cat >common.hcl <<END
encrypt = "$(consul keygen)"
ca_file = "consul-agent-ca.pem"
verify_incoming = true
verify_outgoing = true
verify_server_hostname = true
disable_update_check = true
disable_remote_exec = false
retry_interval = "1s"
retry_interval_wan = "1s"
performance { raft_multiplier = 2, leave_drain_time = "1s" }
autopilot { server_stabilization_time = "2s", last_contact_threshold = "10s", cleanup_dead_servers = false }
END

# run BINARY HOST [FLAG...]
run() {
  local host=$2 certificate=dc1-client role=(-retry-join=10.77.9.11 -retry-join=10.77.9.12)
  case $host in
    s?) certificate=dc1-server role+=(-server -bootstrap-expect=3 -retry-join-wan=10.77.9.31) ;;
    far) certificate=dc2-server role=(-server -bootstrap -datacenter=dc2) ;;
  esac
  ln -sfn "$1" "$work/bin/agent-$host"
  on "$host" "agent-$host" agent "${role[@]}" -data-dir="$host" -bind="${address[$host]}" -config-file=common.hcl "${@:3}" \
    -hcl="cert_file = \"$certificate-consul-0.pem\" key_file = \"$certificate-consul-0-key.pem\"" >>"$host.log" 2>&1 &
  started+=($!)
  echo $! >"$host.pid"
}

# replace HOST BINARY: the server leaves and returns without its Raft data, which works in both directions.
replace() {
  on "$1" consul leave >/dev/null
  wait "$(cat "$1.pid")" 2>/dev/null || true
  rm -r "$1/raft" "$1/node-id"
  run "$2" "$1"
  eventually "$1 is a voter with ${2##*/}" output "^$1 +$(node_id "$1") .* true " on c1 consul operator raft list-peers
}

node_id() {
  until [ -s "$1/node-id" ]; do sleep 0.1; done
  cat "$1/node-id"
}

api() { on "$1" curl -fs -m 30 "${@:3}" "http://127.0.0.1:8500/v1/$2"; }

# What was stored at the start, as the client agent of Consul reads it.
stored() {
  local path
  for path in 'kv/kept?recurse' session/list query config/service-defaults; do api c1 "$path" | jq -S .; done
  # Consul 1.7 gives the catalog's records new indexes whenever it restores a snapshot, also one of its own.
  for path in catalog/service/web catalog/node/external; do api c1 "$path" | jq -S 'del(.. | objects | .CreateIndex, .ModifyIndex)'; done
}

same_state() { stored | diff before.json -; }

everything_works() {
  local host
  eventually "$1: the state is unchanged" same_state
  for host in c1 c2 s1 s2 s3; do
    eventually "$1: $host finds the service" output 10.77.9.22 on "$host" dig +short @127.0.0.1 -p 8600 web.service.consul
    eventually "$1: $host writes to dc2" on "$host" consul kv put -datacenter=dc2 from "$host"
  done
  eventually "$1: dc2 reads from dc1" output '^1$' on far consul kv get -datacenter=dc1 kept/small
  eventually "$1: all agents run a command" output '5 / 5 node' on c1 consul exec -wait=5s true
  eventually "$1: all pools list their keys" count 3 '\[([0-9])/\1\]' on c2 consul keyring -list
}

for host in s1 s2 s3 c1 c2 far; do run "$real" "$host"; done
eventually "Consul's cluster takes writes" on c1 consul kv put kept/small 1
head -c 524288 /dev/urandom >large
api c1 kv/kept/large -X PUT --data-binary @large >/dev/null
eventually "a service is registered" on c2 consul services register -name=web -port=80 -tag=v1
eventually "it is in the catalog" output web on c1 consul catalog services
session=$(api c1 session/create -X PUT -d '{"TTL": "1h", "Checks": []}' | jq -r .ID)
api c1 "kv/kept/lock?acquire=$session" -X PUT >/dev/null
api c1 query -d '{"Name": "nearest", "Service": {"Service": "web", "Failover": {"NearestN": 1}}}' >/dev/null
api c1 config -X PUT -d '{"Kind": "service-defaults", "Name": "web", "Protocol": "http"}' >/dev/null
api c1 catalog/register -X PUT -d '{"Node": "external", "Address": "10.0.0.1", "Service": {"Service": "db"}}' >/dev/null

stop c2 TERM
# Only the moved agent writes this node metadata. A Consul leader can write consul-version itself, before the agent has synced its service.
run "$binary" c2 -node-meta=moved:yes
eventually "a client agent moves with its data directory" output '"web"' api c2 agent/services
eventually "it has synced its node and its service" output '"moved"' api c1 catalog/service/web
stored >before.json
everything_works "one client agent of Praetor"

# A write may fail while a leader changes; it is repeated until it is acknowledged.
acknowledged=0
while [ ! -e finished ]; do
  if api c1 "kv/load/$((acknowledged + 1))" -X PUT | grep -q true; then echo $((++acknowledged)) >acknowledged; fi
  sleep 0.1
done &
load=$!
started+=("$load")

kept=$(leader s1 s2 s3)
others=()
for host in s1 s2 s3; do [ "$host" = "$kept" ] || others+=("$host"); done
for host in "${others[@]}"; do replace "$host" "$binary"; done
everything_works "Consul leads two servers of Praetor"

stop "$kept" KILL
eventually "a server of Praetor is elected" leader "${others[@]}"
run "$real" "$kept"
everything_works "Praetor leads a server of Consul"

# The cluster's settings are system metadata, which Praetor writes only if all servers have at least 1.12.
settings() { on "${others[0]}" consul settings "$@"; }
rejected() { ! settings "$@"; }
if output "^$kept .* alive +server +1\\.([789]|1[01])\\." on c1 "$real" members >/dev/null; then
  eventually "a backup plan is rejected for the old server's sake" output 'older than Consul' rejected backups "$work/backups"
  eventually "and so are the journal's prefixes" output 'older than Consul' rejected journal -keep kept/
else
  eventually "the cluster stores a backup plan" settings backups "$work/backups"
  has_plan=yes
fi

touch finished
wait "$load"
eventually "no acknowledged write is lost" count "$(cat acknowledged)" '^load/' on c1 consul kv get -keys load/

# After a restore the leader sends its snapshot to every follower.
eventually "Consul's command saves Praetor's state" on c1 "$real" snapshot save state.snap
eventually "a key is written after it" on c1 consul kv put later 1
eventually "the server of Consul has that key" on "$kept" consul kv get -stale later
eventually "the state is restored" on c1 "$real" snapshot restore state.snap
eventually "the server of Consul installs Praetor's snapshot" count 0 '^later$' on "$kept" consul kv get -stale -keys

for host in "${others[@]}"; do replace "$host" "$real"; done
everything_works "all servers are back with Consul"

for host in s1 s2 s3; do replace "$host" "$binary"; done
everything_works "all servers have moved"
eventually "their state is the same" on c2 consul operator state-hash
[ -z "${has_plan:-}" ] || eventually "the servers of Consul have kept the backup plan" output "$work/backups" settings show
