# shellcheck shell=bash
# Sourced by the walk-throughs. Each agent runs on a host of its own: a network namespace with one address, connected by a bridge, so
# that default ports and -client=0.0.0.0 work as on real hosts.
set -euo pipefail

binary=${PRAETOR_BINARY:-$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)/artifacts/bin/Praetor/debug/praetor}
work=$(mktemp -d /tmp/praetor-walk-XXXXXX)
prefix=pw$$
started=()
mkdir "$work/bin"
ln -s "$binary" "$work/bin/consul"
ln -s "$binary" "$work/bin/praetor"
# on HOST COMMAND...: runs a command on a host, whose name it has too. It is the same process all the way, so that signals reach it.
cat >"$work/bin/on" <<END
#!/bin/sh
host=\$1
shift
exec ip netns exec "$prefix-\$host" unshare --uts sh -c 'hostname "\$1"; shift; exec "\$@"' sh "\$host" "\$@"
END
chmod +x "$work/bin/on"
export PATH="$work/bin:$PATH"
unset CONSUL_HTTP_ADDR

finish() {
  local status=$?
  for pid in "${started[@]}"; do kill -9 "$pid" 2>/dev/null || true; done
  wait 2>/dev/null || true
  for name in $(ip netns list | awk -v own="$prefix-" 'index($1, own) == 1 { print $1 }'); do ip netns del "$name"; done
  if [ "$status" -ne 0 ]; then
    echo "FAILED; the end of each agent's log:"
    tail -n 25 "$work"/*.log
  fi
  rm -rf "$work"
  exit "$status"
}
trap finish EXIT

# hosts NAME=ADDRESS ...: makes the hosts.
hosts() {
  ip netns add "$prefix-bridge"
  ip -n "$prefix-bridge" link add bridge type bridge
  ip -n "$prefix-bridge" link set bridge up
  local host
  for host in "$@"; do
    local name=${host%%=*} address=${host#*=}
    ip netns add "$prefix-$name"
    ip -n "$prefix-$name" link set lo up
    ip -n "$prefix-$name" link add eth0 type veth peer name "$name" netns "$prefix-bridge"
    ip -n "$prefix-$name" addr add "$address/24" dev eth0
    ip -n "$prefix-$name" link set eth0 up
    ip -n "$prefix-bridge" link set dev "$name" master bridge up
  done
}

# start HOST ARGUMENTS...: starts `consul agent ARGUMENTS` on a host.
start() {
  local host=$1
  shift
  on "$host" consul agent "$@" >>"$work/$host.log" 2>&1 &
  started+=($!)
  echo $! >"$work/$host.pid"
}

# stop HOST SIGNAL: ends the agent of a host, and waits until it has ended.
stop() {
  local pid
  pid=$(cat "$work/$1.pid")
  kill "-$2" "$pid"
  wait "$pid" 2>/dev/null || true
}

# eventually WHAT COMMAND...: repeats a command until it succeeds; fails after `wait_seconds`, or after a minute.
eventually() {
  local what=$1 deadline=$((SECONDS + ${wait_seconds:-60}))
  shift
  until "$@" >"$work/last" 2>&1; do
    if [ "$SECONDS" -ge "$deadline" ]; then
      echo "did not happen: $what. The last response:"
      cat "$work/last"
      return 1
    fi
    sleep 0.2
  done
  echo "ok: $what"
}

# output PATTERN COMMAND...: whether a command succeeds and prints a line that matches.
output() {
  local pattern=$1 text
  shift
  text=$("$@" 2>&1) || { echo "$text"; return 1; }
  echo "$text"
  grep -qE -- "$pattern" <<<"$text"
}

# count NUMBER PATTERN COMMAND...: whether a command prints that many lines that match.
count() {
  local number=$1 pattern=$2 text
  shift 2
  text=$("$@" 2>&1) || { echo "$text"; return 1; }
  echo "$text"
  [ "$(grep -cE -- "$pattern" <<<"$text")" = "$number" ]
}

# leader HOST...: the host among these whose agent leads.
leader() {
  local host
  for host in "$@"; do
    if output 'leader = true' on "$host" consul info >/dev/null; then
      echo "$host"
      return
    fi
  done
  return 1
}
