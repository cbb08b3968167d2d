#!/usr/bin/env bash
# Servers that wait for each other, and the commands that people try first.
source "$(dirname "$0")/lib.sh"
hosts a=10.77.3.11 b=10.77.3.12 c=10.77.3.13
for host in a=10.77.3.11 b=10.77.3.12 c=10.77.3.13; do
  start "${host%%=*}" -server -bootstrap-expect=3 -data-dir="$work/${host%%=*}" -bind="${host#*=}"
done
eventually "an agent alone responds" output '""' on a curl -fs http://127.0.0.1:8500/v1/status/leader
! on a consul kv put x y 2>"$work/rejected" || { echo "a write was accepted without a leader"; exit 1; }
grep -q 'No cluster leader' "$work/rejected"
eventually "join" on a consul join 10.77.3.12 10.77.3.13
eventually "the election" count 3 'true' on a consul operator raft list-peers

eventually "catalog nodes" count 3 '10\.77\.3' on b consul catalog nodes
eventually "catalog datacenters" output '^dc1$' on b consul catalog datacenters
eventually "info" output 'num_peers = 2' on b consul info
on b consul kv put config/color blue
eventually "kv get" output '^blue$' on c consul kv get config/color
eventually "kv export" output '"key": "config/color"' on c consul kv export config/
cat >"$work/db.hcl" <<'HCL'
service { name = "db" port = 5432 }
HCL
on c consul services register "$work/db.hcl"
eventually "catalog services" output '^db$' on a consul catalog services
on c consul services deregister -id=db
eventually "it is gone" count 0 '^db$' on a consul catalog services
eventually "rtt" output 'Estimated .* rtt: .* ms' on a consul rtt a b

on a consul watch -type=key -key=config/color sh -c "cat >>$work/seen" &
started+=($!)
eventually "the watch runs its script" grep -q '"Key":"config/color"' "$work/seen"
on b consul kv put config/color green
eventually "with the new value" grep -q "$(printf green | base64)" "$work/seen"
on b consul kv delete config/color

victim=c
[ "$(leader a b c)" != c ] || victim=b
stop "$victim" KILL
address=10.77.3.1$([ "$victim" = c ] && echo 3 || echo 2)
eventually "remove-peer" on a consul operator raft remove-peer "-address=$address:8300"
eventually "two peers are left" count 2 'true' on a consul operator raft list-peers
