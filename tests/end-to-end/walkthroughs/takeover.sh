#!/usr/bin/env bash
# Three real Consul servers with ACLs, TLS and gossip encryption move to Praetor under writes, and only their executables are replaced.
# The takeovers are killed and partitioned on the way. `eng/setup.sh consul firewalls` installs Consul 1.7.3 and iptables.
source "$(dirname "$0")/guides.bash"
real=${CONSUL_BINARY:-$root/artifacts/programs/consul/bin/consul}
hosts s1=10.77.14.11 s2=10.77.14.12 s3=10.77.14.13 single=10.77.14.14
cd "$work"
export CONSUL_HTTP_TOKEN=5d1f0c52-7a0e-4c0b-9d55-3b6f0e6a1c11
consul tls ca create >/dev/null
consul tls cert create -server >/dev/null
# Autopilot removes no server here, so each takeover has to remove the old server itself.
cat >common.hcl <<END
server = true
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
autopilot { server_stabilization_time = "5s", last_contact_threshold = "10s", cleanup_dead_servers = false }
END
tee s1.hcl s2.hcl >s3.hcl <<END
bootstrap_expect = 3
retry_join = ["10.77.14.11", "10.77.14.12", "10.77.14.13"]
acl { tokens { master = "$CONSUL_HTTP_TOKEN" } }
END
echo 'bootstrap_expect = 1' >single.hcl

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
link() { ip -n "$prefix-bridge" link set dev "$1" "${@:2}"; }
checksums() { for host in "$@"; do (cd "$host" && find node-id raft -type f -exec sha256sum {} + | sort); done; }
voters() { api "$1" operator/raft/configuration | jq -r '.Servers[] | select(.Voter) | .ID'; }
# This is the readiness probe of Consul's Helm chart.
is_ready() { output '".+"' api "$1" status/leader; }
leads() { api "$1" agent/self | jq -e '.Stats.consul.leader == "true"'; }
# stop_consul HOST [SIGNAL]
stop_consul() { stop "$1" "${2:-TERM}" && checksums "$1" >"$1.sums"; }
is_unchanged() { checksums "$1" | diff "$1.sums" -; }
change_address() {
  on "$1" ip addr flush dev eth0
  on "$1" ip addr add "10.77.14.2${1#s}/24" dev eth0
}
has_taken_over() {
  # Gossip accepts a new address for a name only 30 seconds after the old one has failed.
  local deadline=$((SECONDS + 180))
  until is_ready "$1" >/dev/null; do
    if [ "$SECONDS" -ge "$deadline" ]; then
      echo "$1 did not become ready. Autopilot reports:"
      api "$1" operator/autopilot/health --no-fail | jq -c '.Servers[]'
      return 1
    fi
    sleep 0.2
  done
  output "$(cat "$1/node-id")" count 3 . voters "$1" >/dev/null
  echo "ok: $1 was a voter when it became ready"
  fails cmp -s "$1/node-id" "$1/consul-backup-1/node-id"
  checksums "$1/consul-backup-1" | diff "$1.sums" -
  eventually "the catalog has the new ID of $1" output "$(cat "$1/node-id")" api "$1" "catalog/node/$1"
}

for host in s1 s2 s3; do run "$real" "$host"; done
for host in s1 s2 s3; do
  eventually "$host has a policy" on s1 "$real" acl policy create -name "$host" -rules "node \"$host\" { policy = \"write\" }"
  token=$(api s1 acl/token -X PUT -d "{\"Policies\": [{\"Name\": \"$host\"}]}" | jq -r .SecretID)
  eventually "$host has an agent token" api "$host" agent/token/agent -X PUT -d "{\"Token\": \"$token\"}"
done
# After this rotation, only the keyring in the data directory has the cluster's key.
key=$(consul keygen)
for change in "install=$key" "use=$key" "remove=$(sed -n 's/^encrypt = "\(.*\)"/\1/p' common.hcl)"; do
  eventually "the keyring accepts ${change%%=*}" on s1 "$real" keyring "-$change"
done

for ((n = 0; ; n++)); do
  [ ! -e finished ] || break
  if output true api "s$((n % 3 + 1))" "kv/load/$n" -X PUT -m 2 >/dev/null; then echo "load/$n" >>acknowledged; fi
  sleep 0.2
done &
load=$!
started+=("$load")
has_all_writes() {
  sort acknowledged >expected
  api "$1" 'kv/load/?keys&stale' | jq -r '.[]' | sort >stored && count 0 . comm -23 expected stored
}
eventually "writes are acknowledged" test -s acknowledged

echo "- All three servers are replaced at once."
for host in s1 s2 s3; do stop_consul "$host"; done
for flag in -node-id="$(cat s1/node-id)" -disable-host-node-id=false; do
  run "$binary" s1 "$flag"
  exits s1 'needs a new node ID'
done
for host in s1 s2 s3; do run "$binary" "$host"; done
for host in s1 s2 s3; do logs "$host" 'start Consul again'; done
for host in s1 s2 s3; do stop "$host" TERM; done
for host in s1 s2 s3; do
  is_unchanged "$host"
  run "$real" "$host"
done
for host in s1 s2 s3; do eventually "Consul has all its data again on $host" has_all_writes "$host"; done
eventually "Consul has three voters again" count 3 . voters s1

echo "- The leader is replaced while the other servers cannot reach each other."
others=()
for host in s1 s2 s3; do if leads "$host" >/dev/null; then first=$host; else others+=("$host"); fi; done
second=${others[0]} third=${others[1]}
link "$third" nomaster
stop_consul "$first" KILL
run "$binary" "$first"
logs "$first" "have a leader .*$second: not the leader"
count 0 ':8300 ' on "$first" ss -ltn >/dev/null
is_unchanged "$first"
# A later step checks that the new server does not bootstrap. That check needs an empty Raft log, so the Raft port is blocked.
on "$first" iptables -A INPUT -p tcp --dport 8300 -j REJECT
link "$third" master bridge

echo "- The takeover is killed at each of its steps."
for step in 'removing the Consul server' 'all Raft peers have confirmed'; do
  logs "$first" "Takeover: $step"
  restart "$binary" "$first"
done
logs "$first" 'Takeover: moved'
link "$first" nomaster
stop "$first" KILL
count 0 "$(cat "$first/consul-backup-1/node-id")" voters "$second" >/dev/null
run "$real" "$first"
exits "$first" 'raft.db: is a directory'
run "$binary" "$first" -bootstrap-expect=1
eventually "$first does not bootstrap while it is alone" output '^\[\]$' api "$first" status/peers
stop "$first" KILL
on "$first" iptables -F INPUT
link "$first" master bridge
run "$binary" "$first"
eventually "$first receives the log" output 8300 api "$first" status/peers
restart "$binary" "$first"
has_taken_over "$first"

echo "- A server returns with another address under a Consul leader."
if leads "$second" >/dev/null; then second=${others[1]} third=${others[0]}; fi
leads "$third" >/dev/null
stop_consul "$second"
change_address "$second"
run "$binary" "$second"
has_taken_over "$second"

echo "- The last server returns with another address under a Praetor leader, in a partition and without retry_join."
stop_consul "$third"
change_address "$third"
sed -i /retry_join/d "$third.hcl"
link "$third" nomaster
run "$binary" "$third"
logs "$third" 'Failed to re-join'
link "$third" master bridge
has_taken_over "$third"

echo "- Consul does not start on a directory that was taken over."
restart "$real" "$third"
exits "$third" 'raft.db: is a directory'
run "$binary" "$third"

touch finished
wait "$load"
for host in s1 s2 s3; do eventually "$host has all $(wc -l <acknowledged) acknowledged writes" has_all_writes "$host"; done
eventually "the servers have the same state" on s1 consul operator state-hash
for host in s1 s2 s3; do eventually "$host lists no observer" count 0 takeover api "$host" agent/members; done

status() { on s1 consul status || [ $? -ne 1 ]; }
eventually "the servers have kept their agent tokens" count 0 'agent token' status
api s2 agent/token/agent -X PUT -d '{"Token": ""}'
api s3 agent/token/agent -X PUT -d '{"Token": "00000000-1111-4222-8333-444444444444"}'
eventually "the status names the servers without a working token" output 'no working agent token.*: s2, s3' status
for host in s1 s2 s3; do stop "$host" KILL; done

echo "- A single server waits, and is migrated with a snapshot."
bootstrap_acls() { on single curl -fs -X PUT localhost:8500/v1/acl/bootstrap | jq -er .SecretID >secret; }
run "$real" single
eventually "Consul bootstraps its ACLs" bootstrap_acls
CONSUL_HTTP_TOKEN=$(cat secret)
api single kv/kept -X PUT -d 1 >/dev/null
on single "$real" snapshot save state.snap
restart "$binary" single
logs single 'Migrate a single server'
mkdir single/consul-backup
mv single/node-id single/raft single/consul-backup/
restart "$binary" single
eventually "the empty server gives out a temporary token" bootstrap_acls
on single consul snapshot restore -token="$(cat secret)" state.snap
eventually "the old token reads the old data" output '^1$' api single 'kv/kept?raw'
