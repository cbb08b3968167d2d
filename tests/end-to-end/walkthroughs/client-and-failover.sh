#!/usr/bin/env bash
# Three servers and a client agent that join by options; reads through the client, a directory as web UI, and the kill
# of the leader.
source "$(dirname "$0")/lib.sh"
hosts n1=10.77.2.11 n2=10.77.2.12 n3=10.77.2.13 n4=10.77.2.21
mkdir "$work/ui"
echo '<h1>walk</h1>' >"$work/ui/index.html"

start n1 -server -bootstrap-expect 3 -data-dir "$work/d1" -node n1 -bind 10.77.2.11 -client 0.0.0.0 -ui
start n2 -server -bootstrap-expect 3 -data-dir "$work/d2" -node n2 -bind 10.77.2.12 -client 0.0.0.0 -retry-join 10.77.2.11
start n3 -server -bootstrap-expect 3 -data-dir "$work/d3" -node n3 -bind 10.77.2.13 -client 0.0.0.0 -retry-join 10.77.2.11
eventually "the election is in the log" grep -hE 'election won|New leader elected' "$work/n1.log" "$work/n2.log" "$work/n3.log"
start n4 -data-dir "$work/d4" -node n4 -bind 10.77.2.21 -client 0.0.0.0 -join 10.77.2.11 -ui-dir "$work/ui"

eventually "members lists all" count 4 alive on n4 consul members
eventually "the client names the leader" output ':8300' on n4 curl -fs http://10.77.2.21:8500/v1/status/leader
eventually "and three peers" output '(:8300.*){3}' on n4 curl -fs http://10.77.2.21:8500/v1/status/peers
eventually "-ui-dir serves the directory" output walk on n1 curl -fsL http://10.77.2.21:8500/ui/
eventually "a service is registered" \
  on n4 curl -fs -X PUT -d '{"Name":"api","Port":80,"Check":{"TTL":"1h","Status":"passing"}}' http://127.0.0.1:8500/v1/agent/service/register
eventually "the catalog has it" output '"ServiceName":"api"' on n2 curl -fs http://127.0.0.1:8500/v1/catalog/service/api
eventually "its health passes" output '"CheckID":"service:api"' on n3 curl -fs 'http://127.0.0.1:8500/v1/health/service/api?passing'

leading=$(leader n1 n2 n3)
others=()
for host in n1 n2 n3; do [ "$host" = "$leading" ] || others+=("$host"); done
[ -z "$(leader "${others[@]}" || true)" ] || { echo "two servers say that they lead"; exit 1; }
stop "$leading" KILL
eventually "writes go on without $leading" on n4 consul kv put after/kill yes
eventually "another server leads" leader "${others[@]}"
