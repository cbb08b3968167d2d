#!/usr/bin/env bash
# An upgrade as an operator does it: followers first, then the leader, then the client, while another client writes. PRAETOR_FROM names
# the binary before the upgrade; without it each agent is stopped and started with the same one.
source "$(dirname "$0")/lib.sh"
hosts u1=10.77.5.11 u2=10.77.5.12 u3=10.77.5.13 u4=10.77.5.21 u5=10.77.5.22
declare -A address=([u1]=10.77.5.11 [u2]=10.77.5.12 [u3]=10.77.5.13 [u4]=10.77.5.21 [u5]=10.77.5.22)
run() {
  local role=()
  case $1 in u1 | u2 | u3) role=(-server -bootstrap-expect=3) ;; esac
  start "$1" "${role[@]}" -data-dir="$work/$1" -bind="${address[$1]}" -retry-join=10.77.5.11 -retry-join=10.77.5.12
}

ln -sfn "${PRAETOR_FROM:-$binary}" "$work/bin/consul"
for host in u1 u2 u3 u4 u5; do run "$host"; done
eventually "the cluster is complete" count 5 alive on u4 consul members
eventually "it takes writes" on u5 consul kv put load/start x

cat >"$work/load.sh" <<'SH'
n=0 retried=0 lost=0
while [ ! -e "$1/done" ]; do
  n=$((n + 1))
  put() { curl -fs -m 30 -X PUT -d "$n" "http://127.0.0.1:8500/v1/kv/load/$n" | grep -q true; }
  put || { retried=$((retried + 1)); put || lost=$((lost + 1)); }
  echo "$n $retried $lost" >"$1/load"
done
SH
on u5 sh "$work/load.sh" "$work" &
load=$!

ln -sfn "$binary" "$work/bin/consul"
began=$SECONDS
leading=$(leader u1 u2 u3)
order=()
for host in u1 u2 u3; do [ "$host" = "$leading" ] || order+=("$host"); done
for host in "${order[@]}" "$leading" u4; do
  stop "$host" TERM
  run "$host"
  eventually "$host is back" count 5 alive on "$host" consul members
  eventually "all servers are healthy" output '"Healthy":true' on u5 curl -fs http://127.0.0.1:8500/v1/operator/autopilot/health
done
touch "$work/done"
wait "$load"
read -r writes retried lost <"$work/load"
echo "$writes writes in $((SECONDS - began)) s of upgrade; $retried were tried twice, $lost failed twice"
[ "$lost" -eq 0 ] && [ "$writes" -gt 0 ]
eventually "every acknowledged write is there" count "$writes" '^load/[0-9]+$' on u1 consul kv get -keys load/
eventually "the mesh has an authority, also if the older binary had none" on u4 curl -fs http://127.0.0.1:8500/v1/agent/connect/ca/leaf/web
