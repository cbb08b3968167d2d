#!/usr/bin/env bash
# `connect redirect-traffic` with each firewall: where connections of a host arrive. The table is in docs/howto/run-envoy.md.
source "$(dirname "$0")/lib.sh"
who=$(dirname "$0")/who.py
hosts far=10.0.0.2 other=10.0.0.3 nftables=10.0.0.11 iptables=10.0.0.12 legacy=10.0.0.13
for host in far other nftables iptables legacy; do
  on "$host" "$who" serve "$host" 53 80 81 83 8601 9102 15001 15002 20000 21000 21500 21600 >>"$work/$host.log" 2>&1 &
  started+=($!)
  disown
  eventually "$host listens" on "$host" "$who" tcp 127.0.0.1 21600
done
mkdir "$work/legacy"
for name in ip{,6}tables-{save,restore}; do ln -s "$(command -v xtables-legacy-multi)" "$work/legacy/$name"; done
on far ip addr add fd00::2/64 dev eth0 nodad

# arrives WHERE FROM PROTOCOL ADDRESS PORT [USER]
arrives() {
  local found
  found=$(on "$2" "$who" "${@:3}")
  [ "$found" = "$1" ] || { echo "${*:2} arrived at $found, not at $1"; return 1; }
}
redirect() { output '^Successfully applied' on "$pod" consul connect redirect-traffic -firewall "$firewall" -proxy-uid 1000 "$@"; }

for each in nftables/nftables/10.0.0.11 iptables/iptables/10.0.0.12 legacy/iptables/10.0.0.13; do
  IFS=/ read -r pod firewall address <<<"$each"
  [ "$pod" != legacy ] || PATH=$work/legacy:$PATH
  arrives far:80 "$pod" tcp 10.0.0.2 80

  redirect -proxy-inbound-port 20000 -exclude-inbound-port 81 -exclude-outbound-port 81:82 -exclude-outbound-cidr 10.0.0.3/32 \
    -exclude-uid 1001 -exclude-uid daemon -consul-dns-ip 10.0.0.3
  for protocol in udp tcp; do for user in 0 1000; do arrives other:53 "$pod" $protocol 10.0.0.2 53 $user; done; done
  for user in 1000 1001 "$(id -u daemon)"; do arrives far:80 "$pod" tcp 10.0.0.2 80 "$user"; done
  arrives far:81 "$pod" tcp 10.0.0.2 81
  arrives other:80 "$pod" tcp 10.0.0.3 80
  arrives "$pod:80" "$pod" tcp 127.0.0.1 80
  arrives "$pod:15001" "$pod" tcp 10.0.0.2 80
  arrives "$pod:15001" "$pod" tcp 10.0.0.2 83 1002
  arrives far:80 "$pod" udp 10.0.0.2 80
  arrives "$pod:81" far tcp "$address" 81
  arrives "$pod:20000" far tcp "$address" 80
  arrives "$pod:80" far udp "$address" 80
  echo "ok: $pod, with flags"

  # A failed run leaves the rules as they are, and one that succeeds replaces them.
  if redirect -proxy-inbound-port 21000 -exclude-outbound-port 99999; then exit 1; fi
  arrives "$pod:20000" far tcp "$address" 80
  start "$pod" -dev
  eventually "the agent takes a proxy" on "$pod" curl -sfX PUT 127.0.0.1:8500/v1/agent/service/register -d '{
    "Name": "web", "Port": 80, "Connect": {"SidecarService": {"Port": 21000, "Proxy": {
      "Config": {"envoy_prometheus_bind_addr": "0.0.0.0:9102"}, "TransparentProxy": {"OutboundListenerPort": 15002},
      "Expose": {"Paths": [{"Path": "/up", "LocalPathPort": 80, "ListenerPort": 21600}]}}}}}'
  redirect -proxy-id web-sidecar-proxy -consul-dns-port 8601
  stop "$pod" TERM
  for protocol in udp tcp; do for user in 0 1000; do arrives "$pod:8601" "$pod" $protocol 127.0.0.1 53 $user; done; done
  arrives far:53 "$pod" udp 10.0.0.2 53
  arrives "$pod:15002" "$pod" tcp 10.0.0.2 81
  arrives "$pod:21000" far tcp "$address" 81
  for port in 9102 21600; do arrives "$pod:$port" far tcp "$address" $port; done
  [ "$firewall" = nftables ] || count 2 '^-A (OUTPUT|PREROUTING)' on "$pod" iptables-save -t nat >/dev/null
  echo "ok: $pod, from the registration"

  ipv6=fd00::${address##*.}
  count 0 Warning redirect -proxy-inbound-port 20000
  on "$pod" ip addr add "$ipv6/64" dev eth0 nodad
  for port in 80 81; do count 0 Warning redirect -proxy-inbound-port 20000 -exclude-inbound-port $port; done
  for port in 81 20000; do arrives "$pod:$port" far tcp "$ipv6" $port; done
  if arrives "$pod:80" far tcp "$ipv6" 80 &>"$work/rejected"; then exit 1; fi
  grep 'Connection refused' "$work/rejected"
  arrives "$pod:80" "$pod" tcp ::1 80
  arrives far:80 "$pod" tcp fd00::2 80
  output 'routable IPv6 address' redirect -proxy-inbound-port 20000 -reject-inbound-ipv6=false
  arrives "$pod:80" far tcp "$ipv6" 80
  echo "ok: $pod, IPv6"

  # The second run has no agent to ask, and keeps redirecting IPv6.
  start "$pod" -dev -bind "$ipv6"
  eventually "the agent responds" on "$pod" curl -sf 127.0.0.1:8500/v1/agent/self
  redirect -proxy-inbound-port 21000 -reject-inbound-ipv6 -exclude-outbound-cidr fd00::2,localhost -consul-dns-ip fd00::2
  stop "$pod" TERM
  arrives "$pod:21000" far tcp "$ipv6" 80
  arrives far:80 "$pod" tcp fd00::2 80
  arrives far:53 "$pod" udp fd00::99 53
  arrives "$pod:15001" "$pod" tcp 10.0.0.2 80
  count 0 Warning redirect -proxy-inbound-port 20000 -exclude-inbound-port 81 -exclude-outbound-cidr 10.0.0.0/8 -consul-dns-port 8601
  for target in "$ipv6" "$address"; do
    arrives "$pod:20000" far tcp "$target" 80
    arrives "$pod:81" far tcp "$target" 81
  done
  arrives "$pod:15001" "$pod" tcp fd00::2 80
  arrives far:80 "$pod" tcp fd00::2 80 1000
  arrives "$pod:80" "$pod" tcp ::1 80
  for target in ::1 127.0.0.1; do arrives "$pod:8601" "$pod" udp $target 53; done
  [ "$firewall" = nftables ] || count 2 '^-A (OUTPUT|PREROUTING)' on "$pod" ip6tables-save -t nat >/dev/null

  # Any program can respond at the agent's address, so only a run with -proxy-id removes the IPv6 rules.
  start "$pod" -dev
  eventually "the agent responds" on "$pod" curl -sf 127.0.0.1:8500/v1/agent/self
  redirect -proxy-inbound-port 20000
  arrives "$pod:15001" "$pod" tcp fd00::2 80
  on "$pod" curl -sf -X PUT 127.0.0.1:8500/v1/agent/service/register -d '{"Name": "web", "Port": 80, "Connect": {"SidecarService": {}}}'
  output 'routable IPv6 address' redirect -proxy-id web-sidecar-proxy -reject-inbound-ipv6=false
  stop "$pod" TERM
  arrives far:80 "$pod" tcp fd00::2 80
  echo "ok: $pod, an IPv6 node"
done

on far consul connect redirect-traffic -netns "/run/netns/$prefix-other" -proxy-uid 1000 -proxy-inbound-port 20000
arrives other:20000 far tcp 10.0.0.3 80
output consul_proxy on other nft list tables
echo "ok: another namespace, and nftables by default"
