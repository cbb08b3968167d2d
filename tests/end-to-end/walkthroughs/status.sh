#!/usr/bin/env bash
# docs/howto/check-a-cluster.md: `status` finds nothing in a cluster that `init` and `join` have made, and names each fault that is planted in it.
# `eng/setup.sh mesh firewalls clocks` installs what plants them.
[ -n "${OWN_MOUNTS:-}" ] || OWN_MOUNTS=1 exec unshare --mount "$0"
source "$(dirname "$0")/lib.sh"
consul=$(realpath "$(dirname "$0")/../../../artifacts/programs/consul/bin/consul")
hosts s1=10.0.0.11 s2=10.0.0.12 s3=10.0.0.13 c1=10.0.0.21 c2=10.0.0.22 c3=10.0.0.23
cd "$work"
unset CONSUL_HTTP_TOKEN
set_up() { on "$1" consul "$2" -start=false -config-dir "$work/config-$1" -data-dir "$work/data-$1" "${@:3}"; }
run() { start "$1" -config-dir "config-$1" "${@:2}"; }
# issue FILE DAYS_AGO: a server's certificate for a year, with its key.
issue() {
  faketime -f "-$2d" consul tls cert create -server -ca config-s1/tls/servers-ca.pem -key config-s1/tls/servers-ca-key.pem >/dev/null
  cat dc1-server-consul-0*.pem >"$1" && rm dc1-server-consul-0*.pem
}
fails() { ! "$@"; }
finds() { output "$1" bash -c "on c1 consul status -format=json | jq -r '.Findings[] | \"\(.Severity) \(.Kind): \(.Problem)\"'"; }
healthy() { eventually "nothing is found" output 'dc1 is healthy: all 3' on c1 consul status; }
drop() { on "$1" nft "add table inet planted; add chain inet planted in { type filter hook input priority 0; }; add rule inet planted in $2 drop"; }
terminal() { TERM=xterm on c1 script -qc "$*" /dev/null </dev/null; }

mkdir data-s2 && mount -t tmpfs -o size=500m tmpfs data-s2
trap 'status=$?; umount -l "$work/data-s2"; (exit $status) && finish || finish' EXIT
set_up s1 init >printed
run s1
export "$(grep -o 'CONSUL_HTTP_TOKEN=.*' printed)"
eventually "the first server leads" on s1 consul kv put a
for host in s2 s3; do set_up $host join "$(grep -o 'praetor1+server.*' printed)"; run $host; done
for host in c1 c2 c3; do set_up $host join "$(grep -o 'praetor1+client.*' printed)"; run $host; done
healthy
eventually "nor at a server" on s1 consul status
on c1 consul status -format=json | jq -e '[.Agents[] | select(.Node == "c1").Report.Certificates[].NotAfter | fromdate] | min < now + 73 * 3600'
CONSUL_HTTP_TOKEN='' count 0 recovery fails on c1 consul status
output 'with -config-dir' fails on c1 consul machine invite

for port in "s2 udp 8301" "s3 tcp 8301" "c1 tcp 8301" "s3 tcp 8300"; do
  read -r host protocol number <<<"$port"
  drop "$host" "ip saddr 10.0.0.11 $protocol dport $number"
  eventually "a firewall between s1 and $port" finds "port: $host is not reachable at .*:$number/$protocol from s1$"
  on "$host" nft delete table inet planted
done
fallocate -l 300m data-s2/filler
eventually "a disk is nearly full" finds 'critical disk: .* of s2 '
rm data-s2/filler
issue data-s1/server.pem 360
eventually "a certificate ends soon" finds 'warning certificate: .*server.dc1.consul on s1 expires'
issue data-s1/server.pem 0
on c1 consul kv put consul-snapshot/last-backup '{"Address": "a", "Time": "2020-01-01T00:00:00Z", "IntervalSeconds": 3600}'
eventually "a backup is overdue" finds 'backup: The last backup is from 2020'
on c1 consul kv delete consul-snapshot/last-backup
healthy

jq -n '[range(200) | {key: "app/\(.)", flags: ., value: (if . % 2 == 0 then "" else "YQ==" end)}] | sort_by(.key)' >export.json
on c1 consul kv import @export.json >/dev/null
on c1 consul kv export app/ | jq . | cmp - export.json
on c1 consul acl policy create -name part -rules 'key_prefix "app/1" { policy = "read" }' >/dev/null
part=$(on c1 consul acl token create -policy-name part -format=json | jq -r .SecretID)
eventually "an export says that it is a part" output 'results are incomplete' terminal consul kv export "-token=$part" app/
eventually "a missing token is named" output 'No token is set' terminal CONSUL_HTTP_TOKEN= consul members
eventually "a missing agent is named" output 'Start one with' terminal consul members -http-addr=127.0.0.1:1
eventually "a lock is listed" output 'job/.lock .* c1' on c1 consul lock job consul locks

on s1 consul machine revoke -force c3
eventually "a machine is revoked" output "CRITICAL .*this agent's ACL token" fails on c3 consul status
stop c3 TERM
stop c2 KILL
eventually "a client agent has failed" finds 'agent-down: .*c2'
eventually "health lists its check" output 'critical .*c2 +serfHealth' terminal consul health
stop s3 KILL
eventually "a server is lost" finds 'quorum: 2 of 3 .* one more failure will cause an outage of dc1'
LD_PRELOAD=$(faketime -f +0 printenv LD_PRELOAD) FAKETIME=+40 FAKETIME_DONT_FAKE_MONOTONIC=1 run s3 -enable-script-checks -client=0.0.0.0
eventually "a clock is ahead" finds 'clock: The clock of s3 is (3.|40) s ahead'
eventually "script checks are open" finds 'open: .*can run commands: s3$'
eventually "the API is open" finds 'open: .*clear text: s3$'

stop s2 KILL
stop s3 KILL
eventually "there is no leader" finds 'critical no-leader: dc1 has no leader: 1 of 3'
eventually "a server is down" finds 'critical server-down: The server s2 .*refused'
on c1 consul status || [ $? = 3 ]
# Without a leader it gets no log, which this old version could not apply.
issue old.pem 0
cat >old.hcl <<END
$(sed -n 's/initial_gossip_key/encrypt/p' config-c2/praetor-secrets.hcl)
ca_file = "config-c2/tls/servers-ca.pem", cert_file = "old.pem", key_file = "old.pem", verify_outgoing = true
acl { enabled = true, default_policy = "deny" }
END
on c2 "$consul" agent -config-file=old.hcl -retry-join=10.0.0.11 -data-dir=data-old -node=old -server >>c2.log 2>&1 &
started+=($!)
echo $! >c2.pid
eventually "a server has another version" finds 'versions: .*consul-1.7.3 on old'
stop c2 KILL
stop s1 KILL
CONSUL_HTTP_TOKEN=$(grep 'agent_recovery =' config-c1/praetor-secrets.hcl | cut -d'"' -f2) eventually "the recovery token works without servers" finds 'critical no-server'
