#!/usr/bin/env bash
# Runs all commands of docs/howto/runbook.md as one sequence, on one cluster under real systemd.
# Usage: runbook.sh PACKAGE.deb. The stage `packages` runs it.
source "$(dirname "$0")/operations.bash"

# verify TASK: after each task, calls succeed and status reports no problem.
verify() {
  eventually "$1: web calls api" output hello on c1 curl -fsS localhost:9191
  eventually "$1: the status is healthy" admin praetor status
}
calls_gateway() { output hello on c1 curl -fsS --noproxy '*' --cacert "$work/files/shop.pem" https://10.0.0.23:8443/; }
calls_database() { on c1 curl -fsS localhost:5432; }
instances() { on c1 dig +short @127.0.0.1 -p 8600 api.service.consul; }
sidecar_pids() { at c1 systemctl show -p MainPID consul-sidecar@web && at c2 systemctl show -p MainPID consul-sidecar@api; }
# The minimal hosts have no curl, so the block runs outside of the container, in the network of s1.
follow_with_curl() { on s1 env "CONSUL_HTTP_TOKEN=$management_token" bash -ec "$(block "$1" | cut -d ' ' -f 2- | tr '\r' '\n')"; }

# without_failed_calls COMMAND...: runs the command beside 20 HTTP calls a second, half of them on a connection that stays open.
without_failed_calls() {
  local kind
  for kind in keep-alive close; do
    : >"$work/$kind.log"
    launch c1 $kind curl -s -m 10 --rate 10/s -H "Connection: $kind" -o /dev/null -w '%{stderr}%{http_code}\n' 'localhost:9191/[1-100000]'
  done
  "$@"
  sleep 3
  for kind in keep-alive close; do signal TERM $kind; done
  sort "$work"/{keep-alive,close}.log | uniq -c
  [ "$(sort -u "$work"/{keep-alive,close}.log)" = 200 ]
}

create_cluster "${1:?usage: runbook.sh PACKAGE.deb}" db=10.0.0.50
verify "set-up"

add_client c3
replace_server s3
verify "a new host and a new server"

follow_with_curl start-maintenance
eventually "a drained node is not in DNS" count 0 . instances
follow_with_curl end-maintenance
rename_client c2 app-2
eventually "the service is on the renamed node" output '^api$' admin praetor catalog services -node app-2
verify "maintenance and a new name"

add_api_gateway
eventually "the API gateway serves api" calls_gateway
launch db database python3 -m http.server 5432 --directory "$(mktemp -d)"
{
  at s1 praetor intention create web db
  at s1 praetor services token db -node c3
  at s1 praetor gateway token terminating egress -port 8444 -service db -node c3
} >"$work/tokens"
at c3 export "DB_TOKEN=$(sed -n 2p "$work/tokens")" "EGRESS_TOKEN=$(sed -n 3p "$work/tokens")"
at c3 eval "CONSUL_HTTP_TOKEN=\$DB_TOKEN praetor services add db -address 10.0.0.50 -port 5432 -check tcp://10.0.0.50:5432"
at c3 eval "CONSUL_HTTP_TOKEN=\$EGRESS_TOKEN praetor gateway add terminating egress -port 8444 -service db"
without_failed_calls at c1 praetor services update web -upstream db:5432 -token-file /etc/consul-proxy/web.token
eventually "web reaches the database" calls_database
verify "gateways"

sidecar_pids >"$work/old-sidecars"
upgrade_servers
upgrade_client c3
follow_in upgrade-a-cluster "c1 c2" 'apt-get install'
verify "upgraded agents"
without_failed_calls follow_in upgrade-a-cluster "c1 c2" upgrade-proxies
[ -z "$(paste "$work/old-sidecars" <(sidecar_pids) | awk '$1 == $2')" ]

follow_in give-teams-their-own-services s1 'team create'
team=$(follow_in give-teams-their-own-services s1 'role-name team-shop-admin' | field SecretID)
admin praetor kv put -token "$team" shop/key kept
fails admin praetor kv put -token "$team" other/key denied
admin praetor status -token "$team"
management_token=$(follow_in replace-tokens "$(find_leader)" acl-bootstrap-reset | field SecretID)
for host in $servers; do at "$host" export "CONSUL_HTTP_TOKEN=$management_token"; done
rotate_api_token
verify "new tokens"

without_failed_calls rotate_gossip_key
repair_client c2
verify "a missed rotation"
without_failed_calls rotate_ca
eventually "the leader has seen those calls" output 'calls succeed' admin praetor troubleshoot call web api
follow s1 'praetor health'
eventually "troubleshoot finds no problem" follow s1 'troubleshoot call'

take_backup
admin praetor kv delete shop/key
restore_backup
output '^kept$' admin praetor kv get shop/key
verify "restore"

at c3 env "CONSUL_HTTP_TOKEN=$management_token" sh -c 'praetor gateway remove edge && praetor gateway remove egress && praetor services remove db'
as_service c1 web praetor services update web -remove-upstream db
remove_client c3
dismiss_losses
verify "a removed host"

# The server s3 has joined after the backup plan and the recovery key were stored.
[ "$(find_leader)" = s3 ] || admin praetor operator raft transfer-leader -id "$(cat "$TMPDIR/s3/opt/consul/node-id")"
eventually "s3 is the leader" output s3 find_leader
take_backup
recover_servers
eventually "an old token works at an old client agent" output '^kept$' at c1 praetor kv get -token "$team" shop/key
eventually "DNS works again" output '^10.0.0.22$' instances
verify "recovery"

for host in $servers c1 c2; do at "$host" systemctl restart consul 'consul-sidecar@*'; done
# The new servers have the old addresses, so calls work before the client agents have noticed the new cluster.
# After their restart, those agents first wait for their former cluster.
wait_seconds=90 verify "a restart of everything"
for name in runbook repair-a-node replace-tokens; do
  guide "docs/howto/$name.md"
  followed
done
