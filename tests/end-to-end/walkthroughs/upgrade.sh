#!/usr/bin/env bash
# Follows docs/howto/upgrade-a-cluster.md for the agents of a cluster from `init` and `join`: an upgrade with the cluster version held,
# a rollback, and a final upgrade. Meanwhile a program writes, a session holds a lock, and one service calls another through the mesh.
# PRAETOR_FROM names the native executable before the upgrade. Without it, each agent is restarted with the same executable.
# The proxies keep running the first executable, because their upgrade needs the real systemd of packages/runbook.sh.
source "$(dirname "$0")/guides.bash"
wait_seconds=120
older=${PRAETOR_FROM:-$binary}
machines s1=10.0.0.11 s2=10.0.0.12 s3=10.0.0.13 c1=10.0.0.21 c2=10.0.0.22
guide docs/howto/upgrade-a-cluster.md
for host in s1 s2 s3 c1 c2; do
  at "$host" bash -ec 'useradd --system consul; install -d -o consul /etc/consul.d /opt/consul
    mkdir -p /run/systemd/system /etc/systemd/system; cp deploy/systemd/* /etc/systemd/system; ln -s praetor /usr/bin/consul'
  at "$host" install -m 0755 "$older" /usr/bin/praetor
done
# Each machine runs the commands with the executable that it has installed.
ln -sfn /usr/bin/praetor "$work/bin/praetor"
chmod a+x "$work"
install -d -m 0777 "$work/backups"
cd "$work/files"

admin() { at s1 praetor "$@"; }
# api HOST METHOD PATH [CURL OPTIONS]
api() { on "$1" curl -fsS -m 20 -X "$2" -H "X-Consul-Token: $token" "localhost:8500/v1/$3" "${@:4}"; }
is_healthy() { output 'Failure Tolerance: +1' admin operator autopilot state; }
has_two_instances() { count 2 '"Node": \{' api c1 GET 'health/connect/api?passing&pretty'; }
calls_api() { output hello on c1 curl -fsS -m 20 localhost:9191; }
has_backup_after() { find "$work/backups" -name '*.identity' -newer "$1" | grep .; }

echo "= A cluster with a mesh, backups and a persisted check"
admin init >secrets
token=$(sed -n 's/.*CONSUL_HTTP_TOKEN=//p' secrets)
for host in s2 s3; do grep -o 'praetor1+server.*' secrets | at "$host" praetor join -; done
for host in c1 c2; do
  grep -o 'praetor1+client.*' secrets | at "$host" praetor join -
  at "$host" install -m 0644 /dev/stdin /etc/consul.d/stay.hcl <<<'leave_on_terminate = false'
  at "$host" systemctl restart consul
done
for host in s1 c1 c2; do at "$host" export "CONSUL_HTTP_TOKEN=$token"; done
eventually "three servers vote" is_healthy
admin config write - <<<'{"Kind": "service-defaults", "Name": "api", "Protocol": "http", "MaxRequestHeadersKB": 96}'
admin intention create web api
mkdir site && echo hello >site/index.html
for host in c1 c2; do
  start_quietly on "$host" python3 -m http.server 8080 --bind 127.0.0.1 --directory site
  at "$host" praetor services add api -port 8080 -check http://127.0.0.1:8080/ -mesh
done
at c1 praetor services add web -mesh -upstream api:9191
api c2 PUT agent/service/register -d '{"Name": "job", "Check": {"CheckID": "heartbeat", "TTL": "1h"}}'
api c2 PUT agent/check/pass/heartbeat
admin settings backups -interval 1m "$work/backups"
eventually "the leader takes a backup" has_backup_after secrets
eventually "api has two instances" has_two_instances
eventually "web calls api" calls_api

session=$(api c1 PUT session/create | grep -oP '[0-9a-f-]{36}')
output true api c1 PUT "kv/lock?acquire=$session"
write() { for ((n = 0; ; n++)); do if api c1 PUT "kv/written/$n" -d x; then echo "written/$n" >>acknowledged; else echo "$n" >>rejected; fi && sleep 0.1; done; }
call() { while sleep 0.1; do if response=$(calls_api); then echo ok; else echo "failed at $(date +%T): $response"; fi >>calls; done; }
touch rejected
start_quietly write
writer=${started[-1]}
start_quietly call

# replace_agents EXECUTABLE ORDER: in ORDER, the word `servers` stands for the followers and then the leader.
replace_agents() {
  local servers="s1 s2 s3" leading host
  ln -sfn "$1" praetor
  leading=$(admin operator raft list-peers | awk '$4 == "leader" { print $1 }')
  for host in ${2/servers/${servers/$leading/} $leading}; do
    follow "$host" 'install -m 0755'
    eventually "the servers are healthy after the restart of $host" is_healthy
    eventually "$host has all members" count 5 '"Status": 1,' api "$host" GET 'agent/members?pretty'
    # The guide asks for this pause, because the catalog first shows the results from before the restart.
    if [[ $host = c* ]]; then sleep 10; fi
    eventually "both instances of api pass" has_two_instances
  done
}

# verify VERSION: nothing was lost so far, and the cluster has that version.
verify() {
  eventually "the cluster has the version $1" output "^Cluster version: $1\$" admin operator cluster-version
  sort acknowledged >expected
  [ -s expected ]
  api c1 GET 'kv/written/?keys' | grep -oP 'written/\d+' | sort >stored
  [ -z "$(comm -23 expected stored)" ]
  output "$session" api c1 GET kv/lock >/dev/null
  output '"Status": ?"passing"' api c2 GET 'agent/checks?filter=CheckID==heartbeat' >/dev/null
  output MaxRequestHeadersKB admin config read -kind service-defaults -name api >/dev/null
  eventually "the mesh has a CA" api c2 GET agent/connect/ca/leaf/job
  echo "writes: $(wc -l <acknowledged) acknowledged, $(wc -l <rejected) failed; calls: $(grep -c ok calls) of $(wc -l <calls) succeeded"
  grep -q ok calls
  fails grep failed calls
}
hold() { eventually "the version is held" output 'Every Praetor server has taken a snapshot' admin operator cluster-version -hold=1; }

echo "= An upgrade with the version held"
hold
replace_agents "$binary" "servers c1 c2"
verify '1 \(held\)'

echo "= The rollback"
hold
replace_agents "$older" "c1 c2 servers"
verify '1 \(held\)'
admin operator cluster-version -release

echo "= An upgrade that lets the version rise"
replace_agents "$binary" "servers c1 c2"
touch upgraded
verify 2
kill "$writer"
eventually "the servers have equal state hashes" admin operator state-hash
eventually "the leader still takes backups" has_backup_after upgraded
