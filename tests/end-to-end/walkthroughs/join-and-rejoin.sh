#!/usr/bin/env bash
# Three servers that are joined by hand, a client agent, a restart of everything, and a service from a file.
source "$(dirname "$0")/lib.sh"
hosts server01=10.77.1.11 server02=10.77.1.12 server03=10.77.1.13 client01=10.77.1.21

server() { start "server0$1" -server -bootstrap-expect 2 -data-dir "$work/data0$1" -bind="10.77.1.1$1" -node="server0$1" "${@:2}"; }
for n in 1 2 3; do server "$n"; done
# The command also succeeds if only one of the two servers listens yet.
eventually "server03 joins two" output 'contacting 2 nodes' on server03 consul join 10.77.1.11 10.77.1.12
eventually "three servers are members" count 3 'alive +server' on server01 consul members
eventually "a leader is elected" output ':8300' on server01 curl -fs http://127.0.0.1:8500/v1/status/leader

start client01 -data-dir "$work/client" -bind=10.77.1.21 -node=client01
eventually "the client joins" on client01 consul join 10.77.1.11
eventually "the client uses the servers" on client01 consul kv put walk/one 1

# Serf writes the members that it knows to the disk twice a second: an agent that is killed earlier finds no other.
eventually "the servers have the client on disk" \
  grep -q 'alive: client01' "$work/data01/serf/local.snapshot" "$work/data02/serf/local.snapshot" "$work/data03/serf/local.snapshot"
eventually "the client has a server on disk" grep -q 'alive: server01' "$work/client/serf/local.snapshot"
for host in server01 server02 server03 client01; do stop "$host" KILL; done
cat >"$work/web.json" <<'JSON'
{"service": {"name": "web", "port": 80, "tags": ["rails"]}}
JSON
for n in 1 2 3; do server "$n" -rejoin; done
start client01 -data-dir "$work/client" -bind=10.77.1.21 -node=client01 -rejoin -config-dir="$work/web.json"
eventually "all members are back without a join" count 4 'alive' on client01 consul members
eventually "what was written is there" output '^1$' on client01 consul kv get walk/one
eventually "the service of the file is found by DNS" \
  output '^10\.77\.1\.21$' on client01 dig +short @127.0.0.1 -p 8600 rails.web.service.consul
