#!/usr/bin/env bash
# Starts a real agent through the container image's entry point, and checks that each of its three variables takes effect.
# Usage: entrypoint.sh BINARY. Needs root: it runs in a network namespace of its own, with two interfaces.
set -euo pipefail
[ -n "${IN_NAMESPACE:-}" ] || IN_NAMESPACE=1 exec unshare --net "$0" "$@"

ip link add cluster type veth peer name clients
ip addr add 10.77.1.1/24 dev cluster
ip addr add 10.77.2.1/24 dev clients
for interface in lo cluster clients; do ip link set "$interface" up; done

work=$(mktemp -d)
mkdir "$work/config"
ln -s "$(readlink -f "$1")" "$work/consul"
PATH="$work:$PATH" CONSUL_DATA_DIR="$work/data" CONSUL_CONFIG_DIR="$work/config" CONSUL_DISABLE_PERM_MGMT=1 \
  CONSUL_BIND_INTERFACE=cluster CONSUL_CLIENT_INTERFACE=clients CONSUL_LOCAL_CONFIG='{"node_name": "from-variable"}' \
  "$(dirname "$0")/../../../deploy/container/entrypoint.sh" agent >"$work/log" 2>&1 &
agent=$!
trap 'kill -9 $agent || true; wait 2>/dev/null; rm -rf "$work"' EXIT

found=$(curl -fs --noproxy '*' --retry 60 --retry-delay 1 --retry-all-errors http://10.77.2.1:8500/v1/agent/self |
  jq -r '"\(.Member.Name) \(.Member.Addr)"') || true
if [ "$found" != "from-variable 10.77.1.1" ]; then
  echo "FAILED: the agent on the client interface has the name and address '$found'"
  cat "$work/log"
  exit 1
fi
echo "ok: the entry point's variables take effect"
