#!/usr/bin/env bash
# Real Consul servers with ACLs, TLS and gossip encryption move to Praetor under writes, and only their executables are replaced.
# The argument selects one server, three in turn, or three at once. `eng/setup.sh consul` installs Consul 1.7.3.
if [ $# -eq 0 ]; then
  "$0" single && "$0" in-turn && "$0" at-once
  exit
fi
source "$(dirname "$0")/guides.bash"
real=${CONSUL_BINARY:-$root/artifacts/programs/consul/bin/consul}
servers=(s1 s2 s3)
[ "$1" != single ] || servers=(s1)
hosts s1=10.77.14.11 s2=10.77.14.12 s3=10.77.14.13 c1=10.77.14.14
cd "$work"
export CONSUL_HTTP_TOKEN=5d1f0c52-7a0e-4c0b-9d55-3b6f0e6a1c11
consul tls ca create >/dev/null
consul tls cert create -server >/dev/null
cat >common.hcl <<END
encrypt = "$(consul keygen)"
ca_file = "consul-agent-ca.pem"
cert_file = "dc1-server-consul-0.pem"
key_file = "dc1-server-consul-0-key.pem"
verify_incoming = true
verify_outgoing = true
verify_server_hostname = true
primary_datacenter = "dc1"
acl { enabled = true, default_policy = "deny", enable_token_persistence = true }
disable_update_check = true
retry_interval = "1s"
performance { raft_multiplier = 3 }
retry_join = [$(printf '"10.77.14.1%s",' "${servers[@]#s}")]
END
tee s1.hcl s2.hcl >s3.hcl <<END
server = true
bootstrap_expect = ${#servers[@]}
acl { tokens { master = "$CONSUL_HTTP_TOKEN" } }
autopilot { server_stabilization_time = "5s", last_contact_threshold = "10s" }
END
echo 'server = false' >c1.hcl

# run BINARY HOST [FLAG...]: starts a server with an empty log file.
run() {
  : >"$2.log"
  on "$2" "$1" agent -data-dir="$2" -config-file=common.hcl -config-file="$2.hcl" "${@:3}" >>"$2.log" 2>&1 &
  started+=($!)
  echo $! >"$2.pid"
}
restart() { stop "$2" KILL && run "$@"; }
api() { on "$1" curl -fs -m 10 -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" "${@:3}" "localhost:8500/v1/$2"; }
logs() { eventually "$1 logs: $2" grep -E -- "$2" "$1.log"; }
exits() { logs "$@" && fails wait "$(cat "$1.pid")"; }
checksums() { find -L "$1/node-id" "$1/raft" -type f -exec sha256sum {} + | sort; }
voters() { api "$1" operator/raft/configuration | jq -r '.Servers[] | select(.Voter) | .ID' | sort; }
has_old_voters() { voters "$1" | diff voters.before -; }
# This is the readiness probe of Consul's Helm chart.
is_ready() { output '".+"' api "$1" status/leader; }
has_acknowledged() { [ "$(wc -l <acknowledged)" -ge "$1" ]; }
wait_for_writes() { eventually "writes are acknowledged" has_acknowledged $(($(wc -l <acknowledged) + 10)); }
wait_for_conversion() {
  logs "$1" "Converted Consul's Raft data"
  eventually "$1 is ready" is_ready "$1"
  eventually "the voters have their old IDs" has_old_voters "$1"
  wait_for_writes
}

# The Raft directory of one server is a link.
mkdir s1 linked
ln -s ../linked s1/raft
for host in "${servers[@]}" c1; do run "$real" "$host"; done
for host in "${servers[@]}" c1; do
  eventually "$host has a policy" on s1 "$real" acl policy create -name "$host" -rules "node \"$host\" { policy = \"write\" }"
  token=$(api s1 acl/token -X PUT -d "{\"Policies\": [{\"Name\": \"$host\"}]}" | jq -r .SecretID)
  eventually "$host has an agent token" api "$host" agent/token/agent -X PUT -d "{\"Token\": \"$token\"}"
done
# After this rotation, only the keyring in the data directory has the cluster's key.
key=$(consul keygen)
for change in "install=$key" "use=$key" "remove=$(sed -n 's/^encrypt = "\(.*\)"/\1/p' common.hcl)"; do
  eventually "the keyring accepts ${change%%=*}" on s1 "$real" keyring "-$change"
done

eventually "all servers vote" count "${#servers[@]}" . voters s1
voters s1 >voters.before
eventually "the client has a session" api c1 session/create -X PUT -o session
session=$(jq -r .ID session)
eventually "the client holds a lock" output true api c1 "kv/lock?acquire=$session" -X PUT

touch acknowledged
for ((n = 0; ; n++)); do
  [ ! -e finished ] || break
  if output true api c1 "kv/load/$n" -X PUT -m 2 >/dev/null; then echo "load/$n" >>acknowledged; fi
  sleep 0.2
done &
load=$!
started+=("$load")
has_all_writes() {
  sort acknowledged >expected
  api "$1" 'kv/load/?keys&stale' | jq -r '.[]' | sort >stored && count 0 . comm -23 expected stored
}
wait_for_writes
# A snapshot of Consul 1.7.3 lacks the indexes of nodes, so servers with different snapshots would get different state hashes.
[ "$1" != single ] || eventually "the server has a snapshot" api s1 'snapshot?stale' -o state.snap
wait_for_writes

case $1 in
single)
  on s2 "$binary" agent -data-dir=s1 -config-file=common.hcl -config-file=s1.hcl >s2.log 2>&1 &
  started+=($!)
  echo $! >s2.pid
  exits s2 'raft.db: another process is using'

  stop s1 KILL
  checksums s1 >sums
  run "$binary" s1 -node-id=00000000-1111-4222-8333-444444444444
  exits s1 'A server must keep its ID.*unchanged'
  checksums s1 | diff sums -
  run "$real" s1
  wait_for_writes
  restart "$binary" s1
  wait_for_conversion s1

  echo "- A kill has come after the move of Consul's store, and before the guard."
  stop s1 KILL
  rmdir s1/raft/raft.db
  echo 'Praetor is converting this directory. Do not delete this file. Start Praetor to finish the conversion.' >s1/raft/peers.json
  run "$real" s1
  exits s1 'failed to parse peers.json'
  run "$binary" s1
  wait_for_conversion s1
  ;;
in-turn)
  for host in "${servers[@]}"; do
    stop "$host" TERM
    run "$binary" "$host"
    wait_for_conversion "$host"
  done
  ;;
at-once)
  for host in "${servers[@]}"; do stop "$host" KILL; done
  for host in "${servers[@]}"; do run "$binary" "$host"; done
  for host in "${servers[@]}"; do wait_for_conversion "$host"; done
  ;;
esac

echo "- Consul does not start on a converted directory."
restart "$real" s1
exits s1 'raft.db: is a directory'
run "$binary" s1
eventually "s1 is ready" is_ready s1

touch finished
wait "$load"
for host in "${servers[@]}"; do eventually "$host has all $(wc -l <acknowledged) acknowledged writes" has_all_writes "$host"; done
eventually "the client still holds its lock" output "$session" api c1 kv/lock
eventually "the servers have the same state" on s1 consul operator state-hash

status() { on s1 consul status || [ $? -ne 1 ]; }
eventually "the servers have kept their agent tokens" count 0 'agent token' status
[ "$1" != single ] || exit 0
api s2 agent/token/agent -X PUT -d '{"Token": ""}'
api s3 agent/token/agent -X PUT -d '{"Token": "00000000-1111-4222-8333-444444444444"}'
eventually "the status names the servers without a working token" output 'no working agent token.*: s2, s3' status
