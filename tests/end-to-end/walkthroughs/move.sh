#!/usr/bin/env bash
# docs/howto/move-from-consul.md: servers move to Praetor one at a time, and one moves back. Servers made of HashiCorp's Raft and Serf
# libraries (tests/end-to-end/go-partner, the program in PRAETOR_GO_PARTNER) stand for Consul's. They do not follow gossip as Consul's leader does, so what that
# leader would do is done here: it removes a server that left, and adds one that joined.
source "$(dirname "$0")/lib.sh"
partner=${PRAETOR_GO_PARTNER:?names the program of tests/end-to-end/go-partner}
hosts m1=10.77.7.11 m2=10.77.7.12 m3=10.77.7.13
old() {
  on "$1" "$partner" server -node="$1" -bind="10.77.7.1${1#m}" -join=10.77.7.11,10.77.7.12 "${@:2}" >>"$work/$1.log" 2>&1 &
  started+=($!)
  echo $! >"$work/$1.pid"
}
new() { start "$1" -server -bootstrap-expect=3 -data-dir="$work/$1" -bind="10.77.7.1${1#m}" -retry-join=10.77.7.11 -retry-join=10.77.7.12; }
control() { on m1 curl -fs "${@:2}" "http://10.77.7.11:8400/$1"; }
id() { echo "00000000-0000-0000-0000-00000000000${1#m}"; }
# Whether m1 leads; if not, it begins an election.
lead() { output '"role":"Leader"' control state || { control campaign -X POST; return 1; }; }

for host in m1 m2 m3; do old "$host" -id="$(id "$host")" -expect=3; done
eventually "the old servers have a leader" output '"leader":"10' control state
eventually "m1 leads" lead
key='{"type": 2, "payload": {"Datacenter": "dc1", "Op": "set", "DirEnt": {"Key": "kept", "Value": {"$hex": "31"}, "Flags": 0}}}'
eventually "a key is written" control apply -d "$key"

for host in m3 m2; do
  stop "$host" TERM
  control "voter?id=$(id "$host")" -X DELETE >/dev/null
  new "$host"
  eventually "$host joins the pool" output "^$host .* alive" on "$host" consul members
  control "voter?id=$(cat "$work/$host/node-id")&address=10.77.7.1${host#m}:8300" -X POST >/dev/null
  eventually "$host has the key" output '^1$' on "$host" consul kv get -stale kept
done
stop m1 TERM # It hands over first.
eventually "a server of Praetor leads" output ' leader ' on m2 consul operator raft list-peers
# As in recover.sh: a host with much else to do must not cost a server its vote.
eventually "autopilot tolerates a slow machine" on m2 consul operator autopilot set-config -last-contact-threshold=10s
new m1
eventually "all servers have moved" count 3 ' true ' on m2 consul operator raft list-peers
eventually "their state is the same" on m2 consul operator state-hash
eventually "the key is there" output '^1$' on m1 consul kv get kept
eventually "the leader has raised the cluster version" output '^Cluster version: [1-9]' on m2 consul operator cluster-version

on m3 consul leave
wait "$(cat "$work/m3.pid")" 2>/dev/null || true
old m3
eventually "a server moves back and votes" count 3 ' true ' on m2 consul operator raft list-peers
# The leader has lowered the cluster version for this server, and therefore sends it a snapshot instead of the earlier log entries.
eventually "it has the key" on m3 sh -c 'curl -fs http://10.77.7.13:8400/snapshot | grep -q kept'
