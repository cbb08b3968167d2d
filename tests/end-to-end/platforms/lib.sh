# shellcheck shell=bash
# What the scripts of this directory share: a network namespace on Linux, a working directory, and waiting for a
# condition.
set -euo pipefail
if [ "$(uname)" = Linux ]; then
  [ -n "${PRAETOR_ISOLATED:-}" ] || PRAETOR_ISOLATED=1 exec unshare --net "$0" "$@"
  ip link set lo up
fi
directory=$(mktemp -d)
cd "$directory"
trap 'end_agents || true; rm -rf "$directory"' EXIT

get() { curl -fsS -m 60 "http://127.0.0.1:8500/v1/$1" "${@:2}"; }
put() { get "$1" -X PUT --data-binary "$2"; }

# expect WHAT PATTERN COMMAND...: repeats the command until its output has the pattern.
expect() {
  local what=$1 pattern=$2 deadline=$((SECONDS + 120))
  shift 2
  until { "$@" 2>&1 || true; } | cat >output && grep -aqE -- "$pattern" output; do
    if ((SECONDS > deadline)); then
      echo "FAILED: $what"
      tail -n 40 output ./*.log
      exit 1
    fi
    sleep 1
  done
  echo "ok: $what"
}
