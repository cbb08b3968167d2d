#!/usr/bin/env bash
# docs/howto/recover-a-cluster.md: a server that lost its data, and servers that lost their majority for good.
source "$(dirname "$0")/lib.sh"
hosts r1=10.77.6.11 r2=10.77.6.12 r3=10.77.6.13
server() { start "$1" -server -bootstrap-expect=3 -data-dir="$work/$1" -bind="10.77.6.1${1#r}" -retry-join=10.77.6.11 -retry-join=10.77.6.12; }
peers() { on r1 consul operator raft list-peers; }
for host in r1 r2 r3; do server "$host"; done
eventually "the cluster votes" count 3 ' true ' peers
eventually "it takes writes" on r1 consul kv put kept 1
# A server gets its vote after ten seconds of health. On a host with much else to do, 200 ms without the leader are no
# illness.
on r1 consul operator autopilot set-config -last-contact-threshold=10s

stop r3 KILL
old=$(cat "$work/r3/node-id")
rm -rf "$work/r3/raft" "$work/r3/node-id"
server r3
replaced() { count 3 ' true ' peers && ! output "$old" peers; }
eventually "a new server votes in its place" replaced
eventually "it has everything" output '^1$' on r3 consul kv get -stale kept

for host in r2 r3; do stop "$host" KILL; done
! on r1 consul kv put refused 1 2>"$work/rejected" || { echo "a write was accepted without a majority"; exit 1; }
stop r1 TERM
echo "[{ \"id\": \"$(cat "$work/r1/node-id")\", \"address\": \"10.77.6.11:8300\" }]" >"$work/r1/raft/peers.json"
server r1
eventually "the server that is left leads alone" count 1 ' leader ' peers
eventually "it takes writes again" on r1 consul kv put later 2
for host in r2 r3; do
  rm -rf "$work/$host/raft" "$work/$host/node-id"
  server "$host"
done
eventually "the others join again" count 3 ' true ' peers
eventually "and have everything" count 2 '^(kept|later)$' on r2 consul kv get -stale -keys
