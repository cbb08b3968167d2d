#!/usr/bin/env bash
# Runs each of Praetor's own commands that changes something twice in a row, and twice at the same time. Afterwards the cluster is healthy.
source "$(dirname "$0")/guides.bash"
own_directories=/var/backups
machines s1=10.0.0.11 s2=10.0.0.12 s3=10.0.0.13 c1=10.0.0.21 c2=10.0.0.22 other=10.0.0.66

# These commands of Praetor change nothing, or run until they are stopped. Every other command must be run below.
not_repeated="acl explain|demo|diff|health|history|kv diff|locks|migrate check|operator downgrade-check|operator state-hash|registrator
|session list|settings show|snapshot list|team token list|template|top|troubleshoot call"
# These commands are steps of one procedure. an-administrator-has-left.sh and the tests of the rotation repeat them.
not_repeated+="|acl token revoke-older|machine ca (new|trust|use|finish)|snapshot decrypt"

for host in s1 s2 s3 c1 c2 other; do
  at "$host" bash -ec 'useradd --system consul; install -d -o consul /etc/consul.d /opt/consul /var/backups/consul
    mkdir -p /run/systemd/system /etc/systemd/system /etc/dnsmasq.d; cp deploy/systemd/* /etc/systemd/system'
done
at c1 bash -c 'umount /etc/resolv.conf 2>/dev/null; rm /etc/resolv.conf; echo nameserver 10.0.0.2 >/etc/resolv.conf'
at c1 systemctl start dnsmasq
for host in s1 s2 s3 c1 c2 other; do at "$host" ln -s "$binary" /usr/bin/consul; done

# twice HOST ARGUMENTS...: runs `praetor ARGUMENTS` twice, as `mode` says. Both runs read the file `input` as standard input.
# Their outputs are in the files out1 and out2, their standard error in err1 and err2, and their exit codes in code1 and code2.
twice() {
  echo "${*:2}" >>"$work/$mode"
  at "$1" bash -c 'for run in 1 2; do
      { praetor "$@" <input >"out$run" 2>"err$run"; echo $? >"code$run"; } &
      [ "$0" = together ] || wait
    done; wait' "$mode" "${@:2}"
  echo "$mode: ${*:2:3}" | cut -c 1-80
  cat err1 err2
}
# once HOST ARGUMENTS...: both runs succeed, and exactly one of them says that it had nothing to do.
once() {
  twice "$@"
  [ "$(cat code1 code2)" = $'0\n0' ]
  [ "$(cat err1 err2 | grep -c '^Nothing to do: ')" = 1 ]
  [ "$mode" = together ] || grep -q '^Nothing to do: ' err2
}
# both HOST ARGUMENTS...: both runs succeed.
both() {
  twice "$@"
  [ "$(cat code1 code2)" = $'0\n0' ]
}
# one HOST ARGUMENTS...: at least one run succeeds. A run that fails must say why.
one() {
  twice "$@"
  grep -qx 0 code1 code2
  for run in 1 2; do grep -qx 0 "code$run" || grep -q . "err$run"; done
}
admin() { at s1 praetor "$@"; }
new_certificate() { openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=shop -out shop.pem -keyout shop-key.pem 2>/dev/null; }
calls_api() { output hello at c1 curl -fsS localhost:9191; }
cd "$work/files"
touch input

echo "= init and join"
mode=together once other init
at other systemctl stop consul
mode=in-a-row once s1 init
cp out1 init
for host in s1 c1 c2; do at "$host" export "$(grep -o 'CONSUL_HTTP_TOKEN=.*' init)"; done
grep -o 'praetor1+server.*' init >input
mode=in-a-row once s2 machine join -
mode=together once s3 machine join -
output 'the role is server, not client' fails at s2 praetor join "$(grep -o 'praetor1+client.*' init)"
output 'belongs to another cluster' fails at other praetor join "$(cat input)"
output '-node is s1, not new' fails admin init -node new
output '-restore is not set' fails admin init -restore lost.snap
grep -o 'praetor1+client.*' init >input
mode=in-a-row once c1 join -
mode=together once c2 join -
at c2 systemctl stop consul
output 'Starting its agent' at c2 praetor join "$(cat input)"
eventually "three servers vote" output 'Failure Tolerance: +1' admin operator autopilot state

mkdir site && echo hello >site/index.html
on c2 python3 -m http.server 8080 --bind 127.0.0.1 --directory site >/dev/null 2>&1 &
started+=($!)
disown
at c2 praetor services add api -port 8080 -check http://127.0.0.1:8080/ -mesh
admin intention create web api
node=c2

for mode in in-a-row together; do
  echo "= Settings, $mode"
  once s1 settings dns off
  once s1 settings dns on
  once s1 settings backups /var/backups/consul
  both s1 settings backups -resume
  once s1 settings journal -keep config/
  once s1 settings external-checks -allow 10.0.0.0/24
  both s1 settings recovery-key
  fails grep praetor-recovery1 out1 out2
  both s1 settings recovery-key -replace
  admin settings recovery-key -replace | grep -o 'praetor-recovery1.*' >input
  once s1 settings backup-encryption on
  once s1 settings backup-encryption off
  once c1 resolver enable

  echo "= Services, $mode"
  once s1 services token web -node c1
  cmp out1 out2
  cp out1 web.token
  once c1 services add web -port 8080 -mesh -upstream api:9190 -token-file web.token
  output '-upstream is api:9190, not api:9191' fails at c1 praetor services add web -port 8080 -mesh -upstream api:9191
  once c1 services update web -upstream api:9191 -token-file web.token
  once c1 services add db -port 8500 -check tcp://127.0.0.1:8500
  once s1 services add-external mail -address 10.0.0.11 -port 8501
  # The stand-in for systemctl lists no units. tests/end-to-end/packages upgrades real proxies.
  both c1 services upgrade-proxies
  eventually "web calls api" calls_api

  both c1 drain -service db -except db -wait 6s
  count 1 'ID: +db' at c1 praetor maint
  both c1 drain -end -service db
  count 0 'ID: +db' at c1 praetor maint

  echo "= Teams and files, $mode"
  # Of two simultaneous runs, the run that loses a race for an ACL object stops, and the other run finishes.
  if [ $mode = together ]; then racing=one; else racing=once; fi
  $racing s1 team create shop
  count 3 '^team-shop-' admin acl role list
  both s1 team token create shop -role member -name ci
  for accessor in $(admin team token list shop | grep -oP '^[0-9a-f-]{36}'); do one s1 team token delete shop "$accessor"; done
  count 0 '[0-9a-f-]{36}' admin team token list shop
  $racing s1 team delete shop -apply
  count 0 '^team-shop-' admin acl role list
  admin kv put "$mode/color" blue
  one s1 export -covers "kv/$mode/" "$mode"
  printf green >"$mode/kv/$mode/color"
  one s1 apply "$mode"
  output '^green$' admin kv get "$mode/color"

  echo "= Gateways, $mode"
  new_certificate
  once s1 gateway token terminating egress -port 8444 -service mail -node c1
  cp out1 egress.token
  once c1 gateway add terminating egress -port 8444 -service mail -token-file egress.token
  once c1 gateway add mesh border -port 8445
  once c1 gateway add api edge -port 8443 -service api -cert shop.pem -key shop-key.pem
  new_certificate
  output 'another certificate' fails at c1 praetor gateway add api edge -port 8443 -service api -cert shop.pem -key shop-key.pem
  once c1 gateway update edge -cert shop.pem -key shop-key.pem

  echo "= Keys, nodes and backups, $mode"
  one s1 keyring -rotate
  one s1 connect ca rotate
  once s1 connect ca drop-old-roots -force
  both s1 machine invite
  cp out1 input
  once c2 join -repair -node "$node-new" -
  eventually "the old name has left" output "^$node .* left" admin members
  one s1 machine revoke "$node"
  one s1 status -dismiss "$node"
  node=$node-new
  one s1 machine revoke -
  both s1 operator cluster-version -hold=1
  both s1 operator cluster-version -release
  admin kv put config/color blue
  admin kv delete config/color
  one s1 kv restore config/color
  both s1 kv history -purge config/color
  one s1 snapshot agent -interval 0 -local-path "$work/files/site"
  both s1 snapshot save backup.snap
  one s1 snapshot restore backup.snap
  eventually "web calls api on the renamed node" calls_api

  echo "= Removal, $mode"
  for name in egress border edge; do once c1 gateway remove "$name"; done
  once s1 services remove-external mail
  for name in web db; do once c1 services remove "$name"; done
  once c1 resolver disable
  once s1 settings external-checks off
  once s1 settings journal off
  once s1 settings backups off
done

echo "= A closed terminal"
at c1 bash -c 'printf "#!/bin/sh\n[ \$1 != enable ] || kill -HUP \$PPID\n" >site/systemctl; chmod +x site/systemctl'
output 'was interrupted' fails at c1 env "PATH=$work/files/site:$PATH" praetor services add web -mesh
count 0 'web' at c1 bash -ec 'curl -fsS -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" localhost:8500/v1/agent/services; ls /etc/consul-proxy'
count 0 'Service web' admin acl token list >/dev/null

at c1 praetor services add web -mesh -upstream api:9191
eventually "web calls api" calls_api
eventually "the cluster is healthy" output 'dc1 is healthy: all 3 voters' admin status
count 2 '\[(5/5|3/3)\]' admin keyring -list

# The reference lists all commands, and the surface tables list those of Consul. A command with subcommands is a group.
commands=$(sed -n 's/^#\+ praetor //p' "$root"/docs/reference/commands/*.md)
while read -r command; do
  if grep -q "^$command " <<<"$commands" || grep -qP "^cli\tconsul $command\b" "$root"/tests/support/surface/*.tsv; then continue; fi
  if grep -qxE "${not_repeated//$'\n'/}" <<<"$command"; then continue; fi
  for mode in in-a-row together; do
    grep -qE "^$command( |$)" "$work/$mode" || { echo "This test must run \`$command\` ($mode), or list it in not_repeated." && exit 1; }
  done
done <<<"$commands"
echo "ok: every command has been repeated"
