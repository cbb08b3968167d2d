#!/usr/bin/env bash
# From installed packages to two services that call each other through the mesh, with DNS, HTTPS and backups, in at most 13 commands.
source "$(dirname "$0")/guides.bash"
own_directories="/usr/lib /usr/share /var/backups"
all="s1 s2 s3 c1 c2"
machines s1=10.0.0.11 s2=10.0.0.12 s3=10.0.0.13 c1=10.0.0.21 c2=10.0.0.22

rm "$work/bin/praetor" "$work/bin/consul"
"$root/eng/package.sh" "$work/packages" "$binary" >/dev/null
for host in $all; do
  at "$host" mkdir -p /run/systemd/system
  at "$host" dpkg --no-triggers -i "$work"/packages/praetor_*.deb >/dev/null
done

# What the tutorial expects on the clients: a resolver, and an application that listens on loopback.
for host in c1 c2; do
  at "$host" bash -c 'umount /etc/resolv.conf 2>/dev/null; rm /etc/resolv.conf; echo nameserver 10.0.0.2 >/etc/resolv.conf; mkdir -p /etc/dnsmasq.d'
  at "$host" systemctl start dnsmasq
  mkdir "$work/$host.site"
  echo "hello from $host" >"$work/$host.site/index.html"
  on "$host" python3 -m http.server 8080 --bind 127.0.0.1 --directory "$work/$host.site" >/dev/null 2>&1 &
  started+=($!)
  disown
done

# counted HOSTS PHRASE [SED]: follows a block, and counts each of its lines once for each host.
counted() {
  local host
  for host in $1; do block "$2" | tr '\r' '\n' | grep . >>"$work/counted"; done
  follow "$@"
}

guide docs/get-started/five-hosts.md
counted s1 'praetor init' | tee "$work/init"
counted "s2 s3" SERVER_TOKEN "s/\$SERVER_TOKEN/$(grep -o 'praetor1+server.*' "$work/init")/"
counted "c1 c2" CLIENT_TOKEN "s/\$CLIENT_TOKEN/$(grep -o 'praetor1+client.*' "$work/init")/"
# The hosts of the applications never get the management token.
follow "s1 s2" 'export CONSUL_HTTP_TOKEN' "s/=.*/=$(sed -n 's/.*CONSUL_HTTP_TOKEN=//p' "$work/init")/"
counted s1 'settings backups'
counted "c1 c2" 'resolver enable'
counted s1 'services token' >"$work/tokens"
counted c2 'services add api' "s/\$API_TOKEN/$(sed -n 1p "$work/tokens")/"
counted c1 'services add web' "s/\$WEB_TOKEN/$(sed -n 2p "$work/tokens")/"
fails at c1 curl -fs localhost:9191
counted s1 'sh praetor intention create'
echo "The cluster took $(wc -l <"$work/counted") commands."
[ "$(wc -l <"$work/counted")" -le 13 ]

eventually "web calls api through the mesh" output 'hello from c2' follow c1 'curl -fs localhost:9191'
eventually "a program resolves the service" output '^10.0.0.22 ' follow c1 'getent hosts'
eventually "status finds nothing" output 'all 3 voters' follow s1 'sh praetor status'
for host in $all; do
  output '^10.0.0.22$' at "$host" dig +short @127.0.0.1 -p 8600 api.service.consul
done
at s1 cat /etc/consul.d/tls/servers-ca.pem >"$work/files/servers-ca.pem"
for address in "$(grep -o 'https://.*' "$work/init")" https://10.0.0.12:8501/ https://10.0.0.13:8501/; do
  output '<html' at c1 curl -fsSL --noproxy '*' --cacert servers-ca.pem "$address" >/dev/null
done
count 0 '10\.0\.0\.21:(53|85..|8600) |(\*|0\.0\.0\.0):(53|85..|8600) ' at c1 ss -ltun >/dev/null
output '\.snap$' at s1 ls /var/backups/consul
followed

# A server that joined before the plan was stored has the plan too, and has no file for it.
guide docs/howto/change-cluster-settings.md
follow s1 'settings backups' 's/6h/2s/'
at s1 systemctl stop consul
eventually "the next leader takes backups" output '\.snap$' eval 'at s2 ls /var/backups/consul; at s3 ls /var/backups/consul'
at s1 systemctl start consul
follow s2 'settings journal'
follow s2 'policy create'
eventually "DNS hides what the policy omits" count 0 . at c1 dig +short @127.0.0.1 -p 8600 api.service.consul
follow s2 'settings dns off'
eventually "DNS works with the new token" output '^10.0.0.22$' at c1 dig +short @127.0.0.1 -p 8600 api.service.consul
follow s2 'settings show'
followed

at c2 systemctl restart consul
eventually "the service survives a restart of its agent" output 'hello from c2' at c1 curl -fs localhost:9191

guide docs/howto/add-a-service.md
follow c1 'services remove' | tee "$work/removed"
follow s1 'acl token delete' "s/ACCESSOR_ID/$(grep -oE '[0-9a-f-]{36}' "$work/removed")/"
fails at c1 curl -fs localhost:9191
count 0 . at c1 ls /etc/consul-proxy
count 0 'Service web' at s1 praetor acl token list >/dev/null
follow s1 'services token' >"$work/tokens"
follow c1 'services add web' "s|/health|/|; s/\$WEB_TOKEN/$(sed -n 2p "$work/tokens")/"
follow c1 'services add db' "s/\$DB_TOKEN/$(sed -n 1p "$work/tokens")/"
count 2 . at c1 bash -c 'for pid in /run/consul-sidecar@*.pid; do stat -c %u "/proc/$(cat "$pid")"; done | sort -u'
follow s1 'intention create'
eventually "the service is healthy" follow s1 'praetor health web'
follow c1 'services update'
eventually "web calls its new upstream" output 'hello from c2' at c1 curl -fs localhost:9191
followed

guide docs/howto/resolve-consul-names.md
follow c1 'resolver disable'
[ "$(at c1 cat /etc/resolv.conf)" = "nameserver 10.0.0.2" ]
count 0 praetor at c1 ls /etc/dnsmasq.d
echo "ok: the resolver has its old configuration"
