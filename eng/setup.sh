#!/usr/bin/env bash
# Brings what the tests need and the .NET SDK does not: Debian packages and the npm packages of tests/Praetor.EndToEnd and ui.
set -euo pipefail
cd "$(dirname "$0")/.."

missing=()
need() { command -v "$1" >/dev/null 2>&1 || [ -e "$1" ] || missing+=("$2"); }
need python3 python3
need curl curl
need jq jq
need dig bind9-dnsutils
need unbound unbound
need dnsmasq dnsmasq-base
need strace strace
need ip iproute2
need wrk wrk
need serf serf
need rpmbuild rpm
need promtool prometheus
need victoria-metrics victoria-metrics
need haproxy haproxy
need nginx nginx-light
need patroni patroni
need /usr/share/doc/postgresql postgresql
need /usr/lib/python3/dist-packages/consul python3-consul
need chromium chromium
need /usr/share/doc/fonts-inter fonts-inter
need /usr/share/doc/fonts-wqy-microhei fonts-wqy-microhei
need shellcheck shellcheck
need systemd-analyze systemd
# It only recommends the Docker daemon, which is therefore not installed.
need docker-compose docker-compose
need script bsdutils
need gcc gcc
need /usr/include/zlib.h zlib1g-dev

need /usr/lib/go-1.19/bin/go golang-1.19-go
for library in raft serf memberlist yamux net-rpc-msgpackrpc go-msgpack go-bexpr; do
  need "/usr/share/doc/golang-github-hashicorp-$library-dev" "golang-github-hashicorp-$library-dev"
done
need /usr/share/doc/golang-google-grpc-dev golang-google-grpc-dev

if [ "${#missing[@]}" -gt 0 ]; then
  echo "== installing ${missing[*]}"
  sudo=""
  [ "$(id -u)" -eq 0 ] || sudo=sudo
  # The tests start these programs themselves. Debian's packages would also start them, as services on their usual ports.
  policy=/usr/sbin/policy-rc.d
  if [ ! -e "$policy" ]; then
    trap '$sudo rm "$policy"' EXIT
    printf '#!/bin/sh\nexit 101\n' | $sudo install -m 755 /dev/stdin "$policy"
  fi
  $sudo apt-get update -qq
  DEBIAN_FRONTEND=noninteractive $sudo apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
fi

if [ tests/Praetor.EndToEnd/package-lock.json -nt tests/Praetor.EndToEnd/node_modules/.package-lock.json ]; then
  npm ci --prefix tests/Praetor.EndToEnd --silent --no-audit --no-fund
fi

# Also after the lock file has changed: other versions would build another ui/dist.
if [ ui/package-lock.json -nt ui/node_modules/.package-lock.json ]; then
  npm ci --prefix ui --loglevel error --no-audit --no-fund
fi
