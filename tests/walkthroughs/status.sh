#!/usr/bin/env bash
# docs/howto/check-a-cluster.md: `status` finds nothing in a secured cluster, and names each fault that is planted in it.
# `eng/setup.sh mesh firewalls clocks` installs what plants them.
[ -n "${OWN_MOUNTS:-}" ] || OWN_MOUNTS=1 exec unshare --mount "$0"
source "$(dirname "$0")/lib.sh"
consul=$(realpath "$(dirname "$0")/../../artifacts/programs/consul/bin/consul")
hosts s1=10.0.0.11 s2=10.0.0.12 s3=10.0.0.13 c1=10.0.0.21 c2=10.0.0.22
cd "$work"
export CONSUL_HTTP_TOKEN=11111111-2222-4333-8444-555555555555
faketime -f -400d consul tls ca create >/dev/null
# issue HOST ROLE DAYS_AGO: a certificate for a year.
issue() {
  faketime -f "-$3d" consul tls cert create "-$2" >/dev/null
  mv "dc1-$2-consul-0-key.pem" "$1.key" && mv "dc1-$2-consul-0.pem" "$1.pem"
}
cat >common.hcl <<END
encrypt = "$(consul keygen)", retry_join = ["10.0.0.11", "10.0.0.12"], retry_interval = "1s"
ca_file = "consul-agent-ca.pem", verify_incoming = true, verify_outgoing = true, verify_server_hostname = true
acl { enabled = true, default_policy = "deny", tokens { master = "$CONSUL_HTTP_TOKEN", agent = "$CONSUL_HTTP_TOKEN", agent_master = "recovery" } }
END
options() { echo "-config-file=common.hcl -data-dir=data-$1 -hcl cert_file=\"$1.pem\" -hcl key_file=\"$1.key\""; }
# shellcheck disable=SC2046
client() { start "$1" $(options "$1") "${@:2}"; }
server() { client "$@" -server -bootstrap-expect=3; }
finds() { output "$1" bash -c "on c1 consul status -format=json | jq -r '.Findings[] | \"\(.Severity) \(.Kind): \(.Problem)\"'"; }
healthy() { eventually "nothing is found" output 'dc1 is healthy: all 3' on c1 consul status; }
drop() { on "$1" nft "add table inet planted; add chain inet planted in { type filter hook input priority 0; }; add rule inet planted in $2 drop"; }
terminal() { TERM=xterm on c1 script -qc "$*" /dev/null </dev/null; }

mkdir data-s2 && mount -t tmpfs -o size=500m tmpfs data-s2
trap 'status=$?; umount -l "$work/data-s2"; (exit $status) && finish || finish' EXIT
for host in s1 s2 s3; do issue $host server 0 && server $host; done
for host in c1 c2; do issue $host client 0 && client $host; done
healthy
eventually "nor at a server" on s1 consul status

for port in "s2 udp 8301" "s3 tcp 8301" "c1 tcp 8301" "s3 tcp 8300"; do
  read -r host protocol number <<<"$port"
  drop "$host" "ip saddr 10.0.0.11 $protocol dport $number"
  eventually "a firewall between s1 and $port" finds "port: $host does not answer at .*:$number/$protocol from s1$"
  on "$host" nft delete table inet planted
done
fallocate -l 300m data-s2/filler
eventually "a disk is nearly full" finds 'critical disk: .* of s2 '
rm data-s2/filler
issue s1 server 360
eventually "a certificate ends soon" finds 'warning certificate: .*server.dc1.consul on s1 expires'
issue s1 server 0
on c1 consul kv put consul-snapshot/last-backup '{"Address": "a", "Time": "2020-01-01T00:00:00Z", "IntervalSeconds": 3600}'
eventually "a backup is overdue" finds 'backup: The last backup is from 2020'
on c1 consul kv delete consul-snapshot/last-backup
healthy

jq -n '[range(200) | {key: "app/\(.)", flags: ., value: (if . % 2 == 0 then "" else "YQ==" end)}] | sort_by(.key)' >export.json
on c1 consul kv import @export.json >/dev/null
on c1 consul kv export app/ | jq . | cmp - export.json
on c1 consul acl policy create -name part -rules 'key_prefix "app/1" { policy = "read" }' >/dev/null
part=$(on c1 consul acl token create -policy-name part -format=json | jq -r .SecretID)
eventually "an export says that it is a part" output 'only a part' terminal consul kv export "-token=$part" app/
eventually "a missing token is named" output 'No token is set' terminal CONSUL_HTTP_TOKEN= consul members
eventually "a missing agent is named" output 'Start one with' terminal consul members -http-addr=127.0.0.1:1
eventually "a lock is listed" output 'job/.lock .* c1' on c1 consul lock job consul locks

stop c2 KILL
eventually "a client agent has failed" finds 'agent-down: .*c2'
eventually "health lists its check" output 'critical .*c2 +serfHealth' terminal consul health
stop s3 KILL
eventually "a server is lost" finds 'quorum: 2 of 3 .* one more failure stops dc1'
LD_PRELOAD=$(faketime -f +0 printenv LD_PRELOAD) FAKETIME=+40 FAKETIME_DONT_FAKE_MONOTONIC=1 server s3 -enable-script-checks -client=0.0.0.0
eventually "a clock is ahead" finds 'clock: The clock of s3 is (3.|40) s ahead'
eventually "script checks are open" finds 'open: .*can run commands: s3$'
eventually "the API is open" finds 'open: .*clear text: s3$'

stop s2 KILL
stop s3 KILL
eventually "there is no leader" finds 'critical no-leader: dc1 has no leader: 1 of 3'
eventually "a server is down" finds 'critical server-down: The server s2 .*refused'
on c1 consul status || [ $? = 3 ]
# Without a leader it gets no log, which this old version could not apply.
issue c2 server 0
# shellcheck disable=SC2046
on c2 "$consul" agent $(options c2) -data-dir=data-old -node=old -server >>c2.log 2>&1 &
started+=($!)
echo $! >c2.pid
eventually "a server has another version" finds 'versions: .*consul-1.7.3 on old'
stop c2 KILL
stop s1 KILL
CONSUL_HTTP_TOKEN=recovery eventually "the recovery token works without servers" finds 'critical no-server'
