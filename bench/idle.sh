#!/usr/bin/env bash
# Measures an idle server, an idle client agent and an idle sidecar proxy: wake-ups of their threads, CPU time and memory.
# Resident memory includes the pages of files, which processes share. Private memory is the anonymous part of it (RssAnon).
#
#   bench/idle.sh BINARY [SECONDS] [N]     the agents listen on 127.N.0.1 and 127.N.0.2
set -euo pipefail
binary=$(realpath "${1:?usage: bench/idle.sh BINARY [SECONDS] [N]}")
seconds=${2:-60}
net=127.${3:-64}.0
dir=$(mktemp -d)
cd "$dir"
"$binary" agent -server -bootstrap -node s1 -bind "$net.1" -client "$net.1" -data-dir s1 >s1.log 2>&1 &
server=$!
"$binary" agent -node c1 -bind "$net.2" -client "$net.2" -retry-join "$net.1" -data-dir c1 -grpc-port 8502 \
  -hcl 'service { name = "web", port = 8080, connect { sidecar_service {} } }' >c1.log 2>&1 &
client=$!
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$dir"' EXIT
export CONSUL_HTTP_ADDR=$net.2:8500
curl -fs --retry 60 --retry-delay 1 --retry-all-errors -o /dev/null "$CONSUL_HTTP_ADDR/v1/connect/ca/roots"
"$binary" connect proxy -sidecar-for web -grpc-addr "$net.2:8502" -admin-bind "$net.2:19000" >proxy.log 2>&1 &
proxy=$!
curl -fs --retry 60 --retry-delay 1 --retry-all-errors -o /dev/null "$net.2:19000/ready"

# Voluntary context switches of the present threads, and nanoseconds on a CPU. The latter come from the process's CPU clock
# (clock_getcpuclockid), which includes the threads that have ended.
sample() {
  awk '/^voluntary/ { wakes += $2 } END { printf "%.0f ", wakes }' /proc/"$1"/task/*/status
  python3 -c "import time; print(time.clock_gettime_ns(~$1 << 3 | 2))"
}

sleep 20 # Until the work of the start is done.
names=(server client proxy)
pids=("$server" "$client" "$proxy")
for at in 0 1 2; do before[at]=$(sample "${pids[at]}"); done
sleep "$seconds"
for at in 0 1 2; do
  memory=$(awk '/^(VmRSS|RssAnon)/ { printf "%s ", $2 / 1024 }' /proc/"${pids[at]}"/status)
  echo "${names[at]} ${before[at]} $(sample "${pids[at]}") $memory" |
    awk -v s="$seconds" '{ printf "%-6s  %.0f wake-ups/s  %.2f %% of a core  %.1f MiB resident  %.1f MiB private\n", $1, ($4 - $2) / s, ($5 - $3) / s / 1e7, $6, $7 }'
done
