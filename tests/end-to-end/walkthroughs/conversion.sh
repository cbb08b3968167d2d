#!/usr/bin/env bash
# Real Consul servers with ACLs, TLS and gossip encryption move to Praetor under writes, and only their executables are replaced.
# The argument selects one server, three in turn, three at once, or the steps of the Helm guide in both directions.
# `eng/setup.sh consul` installs Consul 1.7.3.
if [ $# -eq 0 ]; then
  "$0" single && "$0" in-turn && "$0" at-once && "$0" helm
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
# convert_slowly [FLAG...]: starts Praetor on s1, and returns before the commit. The process ID is in `converting`.
convert_slowly() {
  : >s1.log
  on s1 strace -f --seccomp-bpf -o /dev/null -P "$work/linked/conversion.tmp/consul-backup/README.tmp" -e inject=fdatasync,fsync:delay_enter=5s \
    "$binary" agent -data-dir=s1 -config-file=common.hcl -config-file=s1.hcl -pid-file=converting.pid "$@" >>s1.log 2>&1 &
  started+=($!)
  echo $! >s1.pid
  logs s1 "Converting Consul's Raft data"
  converting=$(cat converting.pid)
  started+=("$converting")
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
check_writes() {
  touch finished
  wait "$load"
  for host in "${servers[@]}"; do eventually "$host has all $(wc -l <acknowledged) acknowledged writes" has_all_writes "$host"; done
  eventually "the client still holds its lock" output "$session" api c1 kv/lock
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
  run "$binary" s1 -hcl 'check { name = "script", args = ["true"], interval = "1s" }'
  exits s1 'Failed to register check'
  for port in http dns grpc; do
    on s1 python3 -c 'import socket, time; busy = socket.create_server(("127.0.0.1", 9000)); print("bound", flush=True); time.sleep(600)' >busy.log &
    started+=($!)
    echo $! >busy.pid
    logs busy bound
    run "$binary" s1 "-$port-port=9000"
    exits s1 ':9000'
    stop busy KILL
  done
  checksums s1 | diff sums -

  echo "- SIGTERM cancels a conversion, even if it means to leave."
  convert_slowly -hcl 'leave_on_terminate = true'
  kill -TERM "$converting"
  wait "$(cat s1.pid)" || true
  checksums s1 | diff sums -
  run "$real" s1
  wait_for_writes

  echo "- A Consul that starts on another host during the conversion waits for the lock, and then exits."
  stop s1 KILL
  convert_slowly
  kill -STOP "$converting"
  on s2 "$real" agent -data-dir=s1 -config-file=common.hcl -config-file=s1.hcl >s2.log 2>&1 &
  started+=($!)
  echo $! >s2.pid
  eventually "Consul has opened its store" output raft.db ls -l "/proc/$!/fd"
  kill -CONT "$converting"
  logs s1 "Converted Consul's Raft data"
  exits s2 'Failed to start Raft: (file size too small|invalid database)'
  kill -KILL "$converting"
  wait "$(cat s1.pid)" || true
  run "$binary" s1
  wait_for_writes

  echo "- A kill has come after the deletion of Consul's store, and before the guard."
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
helm)
  # The steps with server.updatePartition in docs/howto/use-consuls-helm-chart.md. A new pod has a new address.
  wait_seconds=180
  address=20
  replace_pod() {
    on "$2" ip address flush dev eth0
    on "$2" ip address add "10.77.14.$((++address))/24" dev eth0
    run "$@" -retry-join=10.77.14.14
    eventually "$2 is ready" is_ready "$2"
    eventually "$2 votes at its new address" output "$(cat "$2/node-id") +10.77.14.$address:8300 .* true" on "$2" consul operator raft list-peers
    eventually "there are three voters" count 3 . voters "$2"
    wait_for_writes
  }
  migrate() {
    voters s1 >voters.before
    for host in "$@"; do
      stop "$host" TERM
      replace_pod "$binary" "$host"
      wait_for_conversion "$host"
    done
  }
  # Consul 1.7.3 cannot join after its last server has left, so the way back begins before s1 is migrated.
  migrate s3 s2
  for host in s3 s2; do
    stop "$host" TERM
    rm -r "$host"
    replace_pod "$real" "$host" -encrypt="$key"
  done
  migrate s3 s2 s1
  check_writes
  exit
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

check_writes
eventually "the servers have the same state" on s1 consul operator state-hash

status() { on s1 consul status || [ $? -ne 1 ]; }
eventually "the servers have kept their agent tokens" count 0 'agent token' status
[ "$1" != single ] || exit 0
api s2 agent/token/agent -X PUT -d '{"Token": ""}'
api s3 agent/token/agent -X PUT -d '{"Token": "00000000-1111-4222-8333-444444444444"}'
eventually "the status names the servers without a working token" output 'no working agent token.*: s2, s3' status
