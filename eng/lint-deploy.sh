#!/usr/bin/env bash
# Lints deploy/ without a container engine and without a running systemd. `eng/setup.sh deploy` installs the linters.
set -euo pipefail
cd "$(dirname "$0")/.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

compose() { docker-compose -f "$1" config --quiet; }
dockerfile() { tests/end-to-end/Praetor.EndToEnd/node_modules/.bin/dockerfile-utils lint "$1"; }
unit() {
  # A root folder of its own, in which the unit's programs exist and the units of this machine do not.
  install -D /bin/true "$work/root/usr/bin/consul"
  install -D /bin/true "$work/root/bin/sh"
  local name=${1##*/}
  install -D -m 644 "$1" "$work/root/etc/systemd/system/$name"
  systemd-analyze verify --root="$work/root" --recursive-errors=no --man=no "${name/@/@web}"
}

# Any output is a finding: some linters end with 0 after a warning.
accepts() { "$@" >"$work/findings" 2>&1 && [ ! -s "$work/findings" ]; }

# lint LINTER DAMAGE FILE...: the linter must accept each file, and must refuse the first after the sed command DAMAGE.
lint() {
  local linter=$1 damage=$2 broken="$work/${3##*/}" file
  shift 2
  for file in "$@"; do
    accepts "$linter" "$file" || { echo "$file:"; cat "$work/findings"; exit 1; }
  done
  sed "$damage" "$1" >"$broken"
  if accepts "$linter" "$broken"; then echo "$1 is still accepted after $damage"; exit 1; fi
}

lint shellcheck 's/"\$@"/$@/' deploy/*/*.sh
lint compose 's/hostname:/hostnam:/' deploy/container/*.yaml
lint dockerfile 's/--from=/--form=/' deploy/container/Dockerfile
lint unit 's/^Restart=/Restrat=/' deploy/systemd/*.service
