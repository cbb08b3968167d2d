#!/usr/bin/env bash
# Upgrades a cluster from `init`: followers first, then the leader, then the client, while another client writes. PRAETOR_FROM names
# the binary before the upgrade; without it each agent is stopped and started with the same one.
source "$(dirname "$0")/lib.sh"
hosts u1=10.77.5.11 u2=10.77.5.12 u3=10.77.5.13 u4=10.77.5.21 u5=10.77.5.22
# set_up HOST COMMAND [TOKEN]: runs `init` or `join`, which keeps the agent in the foreground.
set_up() {
  on "$1" consul "$2" -config-dir "$work/$1" -data-dir "$work/$1-data" "${@:3}" >>"$work/$1.log" 2>&1 &
  started+=($!)
  echo $! >"$work/$1.pid"
  eventually "$1 runs" output 8300 on "$1" curl -s localhost:8500/v1/status/leader
}
healthy() { output 'Failure Tolerance: +1' on u5 consul operator autopilot state; }

ln -sfn "${PRAETOR_FROM:-$binary}" "$work/bin/consul"
set_up u1 init
for host in u2 u3; do set_up "$host" join "$(grep -o 'praetor1+server.*' "$work/u1.log")"; done
for host in u4 u5; do set_up "$host" join "$(grep -o 'praetor1+client.*' "$work/u1.log")"; done
CONSUL_HTTP_TOKEN=$(sed -n 's/.*CONSUL_HTTP_TOKEN=//p' "$work/u1.log")
export CONSUL_HTTP_TOKEN
eventually "three servers vote" healthy
eventually "the cluster is complete" count 5 alive on u4 consul members
eventually "it takes writes" on u5 consul kv put load/start x
write_newer_field() { on u5 consul config write - <<<"{\"Kind\": \"service-defaults\", \"Name\": \"$1\", \"MaxRequestHeadersKB\": 96}"; }
write_newer_field before

cat >"$work/load.sh" <<'SH'
n=0 retried=0 lost=0
while [ ! -e "$1/done" ]; do
  n=$((n + 1))
  put() { curl -fs -m 30 -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" -X PUT -d "$n" "http://127.0.0.1:8500/v1/kv/load/$n" | grep -q true; }
  put || { retried=$((retried + 1)); put || lost=$((lost + 1)); }
  echo "$n $retried $lost" >"$1/load"
done
SH
on u5 sh "$work/load.sh" "$work" &
load=$!
started+=("$load")

ln -sfn "$binary" "$work/bin/consul"
began=$SECONDS
leading=$(leader u1 u2 u3)
order=()
for host in u1 u2 u3; do [ "$host" = "$leading" ] || order+=("$host"); done
for host in "${order[@]}" "$leading" u4; do
  stop "$host" TERM
  start "$host" -config-dir "$work/$host"
  eventually "$host is back" count 5 alive on "$host" consul members
  eventually "all servers are healthy" healthy
  eventually "a field that Consul lacks is still accepted" write_newer_field "after-$host"
done
touch "$work/done"
wait "$load"
read -r writes retried lost <"$work/load"
echo "$writes writes in $((SECONDS - began)) s of upgrade; $retried were tried twice, $lost failed twice"
[ "$lost" -eq 0 ] && [ "$writes" -gt 0 ]
eventually "every acknowledged write is there" count "$writes" '^load/[0-9]+$' on u1 consul kv get -keys load/
eventually "the mesh has a CA" on u4 curl -fs -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" http://127.0.0.1:8500/v1/agent/connect/ca/leaf/web
eventually "the field from before the upgrade is there" output MaxRequestHeadersKB on u1 consul config read -kind service-defaults -name before
eventually "the cluster has a version" output '^Cluster version: [1-9]' on u4 consul operator cluster-version
eventually "the servers have equal state hashes" on u4 consul operator state-hash
