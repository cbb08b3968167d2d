#!/usr/bin/env bash
# Follows docs/howto/an-administrator-has-left.md on three servers and two client agents, while a program writes, a session holds a
# lock, and one service calls another. Afterwards it tries every secret that the cluster had when it took an earlier backup.
source "$(dirname "$0")/guides.bash"
wait_seconds=180
machines s1=10.0.0.11 s2=10.0.0.12 s3=10.0.0.13 c1=10.0.0.21 c2=10.0.0.22 other=10.0.0.66
guide docs/howto/an-administrator-has-left.md
nodes="s1 s2 s3 c1 c2"
for host in $nodes; do
  at "$host" bash -ec 'useradd --system consul; install -d -o consul /etc/consul.d /opt/consul
    mkdir -p /run/systemd/system /etc/systemd/system; cp deploy/systemd/* /etc/systemd/system'
  at "$host" ln -s "$binary" /usr/bin/consul
done
chmod a+x "$work"
install -d -m 0777 "$work/backups"
cd "$work/files"

admin() { at s1 praetor "$@"; }
# api METHOD PATH [CURL OPTIONS]: a request to c1 with the token of the program that writes.
api() { on c1 curl -fsS -m 20 -X "$1" -H "X-Consul-Token: $(cat program.token)" "localhost:8500/v1/$2" "${@:3}"; }
calls_api() { output hello on c1 curl -fsS -m 20 localhost:9191; }
newest_backup() { find "$work/backups" -name '*.identity' | sort | tail -1 | sed 's/.identity$//' | grep .; }
opens_newest_backup() { praetor snapshot decrypt "$(newest_backup)" - <"$1" >newest.snap; }
accepts() { on other env PYTHONPATH="$root/tests/support" python3 -Bc 'import sys; from harness.server_port import connect
sys.exit(connect("10.0.0.11", sys.argv[1]) is None)' "$1"; }
calls_sidecar() { on other curl -fsSk -m 20 --cert old-leaf.pem https://10.0.0.22:21000/; }

echo "= A cluster with encrypted backups, two services and a gateway"
admin init >secrets
at s1 export "$(grep -o 'CONSUL_HTTP_TOKEN=.*' secrets)"
sed -n 's/.*CONSUL_HTTP_TOKEN=//p' secrets >leaver.token
grep -o 'praetor-recovery1.*' secrets >old.key
for host in s2 s3; do grep -o 'praetor1+server.*' secrets | at "$host" praetor join -; done
for host in c1 c2; do grep -o 'praetor1+client.*' secrets | at "$host" praetor join -; done
eventually "three servers vote" output 'Failure Tolerance: +1' admin operator autopilot state
mkdir site && echo hello >site/index.html
start_quietly on c2 python3 -m http.server 8080 --bind 127.0.0.1 --directory site
admin services token api -node c2 >api.token
admin services token web -node c1 >web.token
admin gateway token terminating egress -port 8444 -service api -node c1 >egress.token
at c2 praetor services add api -port 8080 -check http://127.0.0.1:8080/ -mesh -token-file api.token
at c1 praetor services add web -mesh -upstream api:9191 -token-file web.token
at c1 praetor gateway add terminating egress -port 8444 -service api -token-file egress.token
# The gateway only has to run. Without its config entry, all calls go from sidecar to sidecar.
admin config delete -kind terminating-gateway -name egress
admin intention create web api
eventually "web calls api" calls_api
admin acl policy create -name program -rules 'key_prefix "" { policy = "write" } session_prefix "" { policy = "write" }' >/dev/null
new_program_token() { admin acl token create -policy-name program | sed -n 's/^SecretID: *//p' >next.token && mv next.token program.token; }
new_program_token
admin settings backup-encryption on <old.key
admin settings backups "$work/backups"
eventually "the leader takes a backup" opens_newest_backup old.key
mv newest.snap old.snap

echo "= The old secrets work"
praetor snapshot decode old.snap >old.json
grep -oP '"SecretID": ?"\K[0-9a-f-]{36}' old.json >old.tokens
[ "$(wc -l <old.tokens)" -ge 13 ]
old_server_secret=$(grep server-management-token old.json | grep -oP '[0-9a-f]{8}-[0-9a-f-]{27}')
old_gossip_key=$(at s1 cut -d '"' -f 2 /opt/consul/serf/local.keyring | grep '=')
at s2 cat /opt/consul/server.pem >old-server.pem
on c1 curl -fsS -H "X-Consul-Token: $(cat web.token)" localhost:8500/v1/agent/connect/ca/leaf/web |
  python3 -c 'import json, sys; leaf = json.load(sys.stdin); print(leaf["CertPEM"], leaf["PrivateKeyPEM"], sep="\n")' >old-leaf.pem
accepts old-server.pem
output hello calls_sidecar

session=$(api PUT session/create | grep -oP '[0-9a-f-]{36}')
output true api PUT "kv/lock?acquire=$session"
write() { for ((n = 0; ; n++)); do if api PUT "kv/written/$n" -d x; then echo "written/$n" >>acknowledged; else echo "$n" >>rejected; fi && sleep 0.5; done; }
call() { while sleep 0.5; do if calls_api >/dev/null; then echo ok; else echo failed; fi >>calls; done; }
touch rejected
start_quietly write
writer=${started[-1]}

echo "= Steps 1 to 3"
follow s1 'since=$('
follow s1 'recovery-key -replace'
follow s1 'global-management'
leaver=$(on s1 curl -fsS -H "X-Consul-Token: $(cat leaver.token)" localhost:8500/v1/acl/token/self | grep -oP '"AccessorID": ?"\K[^"]+')
follow s1 'token delete -accessor-id' "s/ACCESSOR_ID/$leaver/"
follow s1 'auth-method list' >/dev/null

echo "= Step 4"
output 'still used by' fails at s1 eval 'praetor acl token revoke-older "$since" -apply'
follow s1 'machine invite'
follow "$nodes" '-new-token -'
output 'Nothing to do' follow c1 '-new-token -'
follow s1 'services token web'
admin config delete -kind terminating-gateway -name egress
admin services token api -node c2 -rotate >api.token
output 'the gateway egress on c1' at s1 eval 'praetor acl token revoke-older "$since"'
follow c1 'services update web'
output 'Nothing to do' at c1 praetor gateway update egress -token-file egress.token
at c2 praetor services update api -token-file api.token
follow s1 'settings dns off'
new_program_token
follow s1 'revoke-older "$since" -apply'
eventually "web calls api with the new tokens" calls_api
start_quietly call

echo "= Steps 5 to 7"
follow s1 'keyring -rotate'
follow s1 'until praetor connect ca drop-old-roots'
follow s1 'machine ca new' | grep -o 'praetor-recovery1.*' >new.key
follow "s1 s2 s3 c1" 'machine ca trust'
output 'do not trust the new CA yet: c2' fails follow s1 'machine ca use'
follow c2 'machine ca trust'
follow "s1 s2" 'machine ca use'
output 'still use the other CA: s3' fails follow c1 'machine ca finish'
follow s3 'machine ca use'
follow "c1 s1 s2 s3 c2" 'machine ca finish'
for step in trust use finish; do output 'Nothing to do' follow s1 "machine ca $step"; done
eventually "the cluster is healthy" output 'dc1 is healthy: all 3 voters' follow s1 'praetor status'
followed

echo "= Nothing was lost"
kill "$writer"
api GET 'kv/written/?keys' | grep -oP 'written/\d+' | sort >stored
[ -s acknowledged ]
[ -z "$(sort acknowledged | comm -23 - stored)" ]
output "$session" api GET kv/lock
echo "writes: $(wc -l <acknowledged) acknowledged, $(wc -l <rejected) failed; calls: $(grep -c ok calls) of $(wc -l <calls) succeeded"
grep -q ok calls
fails grep failed calls

echo "= The old secrets fail"
for secret in $(cat old.tokens) "$old_server_secret"; do
  output '^403$' on s1 curl -sS -o /dev/null -w '%{http_code}' -H "X-Consul-Token: $secret" localhost:8500/v1/acl/token/self
done
fails accepts old-server.pem
fails accepts old-leaf.pem
fails calls_sidecar
start other -data-dir "$work/other-data" -bind 10.0.0.66 -encrypt "$old_gossip_key"
eventually "an agent with the old gossip key runs" on other praetor members
output 'Failed to join' fails on other praetor join 10.0.0.11
eventually "the new recovery key opens the newest backup" opens_newest_backup new.key
praetor snapshot decode newest.snap | grep server-management-token >server-secret
fails grep "$old_server_secret" server-secret
output 'needs another recovery key' fails opens_newest_backup old.key
output 'allow-revoked-tokens' fails admin snapshot restore -force old.snap
echo "ok: no old secret works"

echo "= A removal during a rotation deletes both tokens"
admin services token web -node c1 -rotate >/dev/null
admin acl token create -policy-name global-management | sed -n 's/^SecretID: *//p' >operator.token
count 2 'Deleted the ACL token' at c1 praetor services remove -token-file operator.token web
