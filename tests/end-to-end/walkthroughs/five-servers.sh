#!/usr/bin/env bash
# Five servers that wait for each other, come back with new addresses as containers do, and survive the loss of two.
source "$(dirname "$0")/lib.sh"
hosts s1=10.77.9.11 s2=10.77.9.12 s3=10.77.9.13 s4=10.77.9.14 s5=10.77.9.15

# server N PREFIX: starts server N on the address that is PREFIX followed by N.
server() { start "s$1" -server -bootstrap-expect 5 -data-dir "$work/data$1" -bind="$2$1" -retry-join="${2}1" -retry-interval=1s; }

for n in 1 2 3 4; do server "$n" 10.77.9.1; done
eventually "four servers are members" count 4 'alive +server' on s1 consul members
eventually "four servers elect no leader" output 'No cluster leader' on s1 curl -s -X PUT http://127.0.0.1:8500/v1/kv/walk/early
server 5 10.77.9.1
eventually "with the fifth, five servers vote" count 5 ':8300 .* true' on s1 consul operator raft list-peers
eventually "a key is written" on s1 consul kv put walk/five 5
for n in 1 2 3 4 5; do eventually "s$n has the key" output '^5$' on "s$n" consul kv get -stale walk/five; done

for n in 1 2 3 4 5; do stop "s$n" KILL; done
for n in 1 2 3 4 5; do
  on "s$n" ip addr flush dev eth0
  on "s$n" ip addr add "10.77.9.2$n/24" dev eth0
  server "$n" 10.77.9.2
done
eventually "the key is there after all addresses have changed" output '^5$' on s1 consul kv get walk/five
eventually "five servers vote from their new addresses" count 5 '10\.77\.9\.2.:8300 .* true' on s1 consul operator raft list-peers
eventually "the catalog has the new addresses" count 5 '10\.77\.9\.2' on s1 consul catalog nodes

stop s1 KILL
stop s2 KILL
eventually "three of five servers accept a write" on s3 consul kv put walk/three 3
