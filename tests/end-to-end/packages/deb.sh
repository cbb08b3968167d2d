#!/usr/bin/env bash
# Takes the Debian package through its life under real systemd: install, init, reload, stop, upgrade, remove and purge.
# Usage: deb.sh PACKAGE.deb. The stage `packages` runs it.
# shellcheck disable=SC2317 # The functions are called by their names.
source "$(dirname "$0")/systemd.bash"
cp "${1:?usage: deb.sh PACKAGE.deb}" "$work/files/old.deb"
boot s1=10.0.0.11

host() { at s1 "$@"; }
write() { host install -D -m 0644 /dev/stdin "$1"; }
property() { host systemctl show --value -p "$1" consul; }
has() { output "^$2\$" property "$1"; }
manual() { host zgrep -qF -- "$2" "/usr/share/man/man1/$1.1.gz"; }
is_running() { host sh -c "grep -qsx $1 /proc/[0-9]*/comm"; }

echo "= Install"
host apt-get install -y -qq ./old.deb >/dev/null
check "the command has both names" host sh -c 'consul version && praetor version'
check "the service is not started" has ActiveState inactive
check "the agent's user owns the configuration" output '^consul 640$' host stat -c '%U %a' /etc/consul.d/consul.hcl
check "only the agent's user can read backups" output '^consul 700$' host stat -c '%U %a' /var/backups/consul
check "bash completes commands" output '^get$' host bash -c '. /usr/share/bash-completion/completions/consul && COMP_LINE="consul kv g" consul'
check "the man page of the program refers to its commands" manual consul 'praetor\-kv (1)'
check "the man page of a subcommand has its flags" manual praetor-acl-token-create '\-expires\-ttl'
check "the man page of a command has its examples" manual praetor-init '$ praetor init \-bind'
check "the alert rules and the dashboard are installed" host ls /usr/share/praetor/praetor-{alerts.yml,dashboard.json}
check "the pages that messages refer to are installed" host test -s /usr/share/doc/praetor/docs/howto/recover-a-cluster.md
for unit in consul consul-sidecar@web consul-gateway@edge; do
  check "systemd rates the exposure of $unit at 3.0 or less" host systemd-analyze security --threshold=30 "$unit"
done

echo "= Create a cluster"
write /etc/consul.d/scripts.hcl <<<'enable_local_script_checks = true'
write /etc/consul.d/consul.env <<<'FROM_FILE=yes'
host praetor init >"$work/init"
host export "$(grep -o 'CONSUL_HTTP_TOKEN=.*' "$work/init")"
check "init starts the service" has ActiveState active
check "the agent has the variables of consul.env" host grep -qz FROM_FILE=yes "/proc/$(property MainPID)/environ"
check "the server accepts a write" eventually write host praetor kv put key kept
host install -d -o consul /srv/backups /tmp/backups
for directory in /srv/backups /tmp/backups; do
  host praetor settings backups -interval 10s $directory >/dev/null
  check "backups reach $directory on the host" eventually backup output '\.snap$' host ls $directory
done
host praetor settings backups -interval 10s /var/backups/consul >/dev/null
check "the sandbox permits backups" eventually backup output '\.snap$' host ls /var/backups/consul
check "a sidecar is added" host praetor services add web -port 8080 -mesh
check "the sidecar listens, although its user has no home directory" eventually sidecar output ':21000 ' host ss -ltn
host sh -c 'echo "$CONSUL_HTTP_TOKEN" >/etc/consul-proxy/edge.token'
write /etc/consul-proxy/edge.env <<<'OPTIONS=-gateway mesh -register -service edge -address 10.0.0.11:443'
host systemctl start consul-gateway@edge
check "a gateway listens on a privileged port" eventually gateway output ':443 ' host ss -ltn

echo "= Reload"
host install -d -o consul /etc/checks
write /etc/consul.d/check.hcl <<<'check { name = "script", args = ["sh", "-c", "touch /etc/checks/ran 2>/opt/consul/error"], interval = "1s" }'
check "a reload succeeds" host systemctl reload consul
check "the new script check runs in the sandbox" eventually sandbox output 'Read-only' host cat /opt/consul/error
agent=$(property MainPID)
write /etc/consul.d/broken.hcl <<<'no_such_key = 1'
check "a reload with a broken file fails" fails host systemctl reload consul
check "the agent keeps running" has MainPID "$agent"
host rm /etc/consul.d/broken.hcl

guide deploy/README.md
follow s1 ReadWritePaths
follow s1 'sh systemctl daemon-reload'
check "the guide's drop-in file lets the script check write" eventually write host test -e /etc/checks/ran

echo "= Kill and stop"
host cp /usr/bin/sleep /usr/bin/left-behind
write /etc/consul.d/check.hcl <<<'check { name = "script", args = ["left-behind", "600"], interval = "1s", timeout = "10m" }'
host systemctl reload consul
eventually "the script check has a child" is_running left-behind
# Otherwise the restarted agent would start another child.
host rm /etc/consul.d/check.hcl
host systemctl kill --kill-whom=main --signal=KILL consul
check "systemd restarts a killed agent" eventually restart has NRestarts 1
check "the children of the killed agent are gone" eventually children fails is_running left-behind
eventually "the agent is ready" has ActiveState active
host systemctl stop consul
check "a stopped server is not reported as failed" has ActiveState inactive

write /etc/systemd/system/consul.service.d/watchdog.conf <<<$'[Service]\nWatchdogSec=20'
host sh -c 'systemctl daemon-reload && systemctl start consul'
agent=$(property MainPID)
ready=$(property WatchdogTimestampMonotonic)
is_notified() { has MainPID "$agent" && ! has WatchdogTimestampMonotonic "$ready"; }
check "the agent notifies the watchdog" eventually watchdog is_notified
host rm /etc/systemd/system/consul.service.d/watchdog.conf
host sh -c 'systemctl daemon-reload && systemctl restart consul'

echo "= Upgrade"
dpkg-deb --raw-extract "$1" "$TMPDIR/new"
sed -i '/^Version:/s/$/.1/' "$TMPDIR/new/DEBIAN/control"
dpkg-deb -Znone --build "$TMPDIR/new" "$work/files/new.deb" >/dev/null
host sh -c 'echo "# mine" >>/etc/consul.d/consul.hcl'
agent=$(property MainPID)
check "the upgrade asks for a restart" output 'systemctl restart consul' host apt-get install -y -qq ./new.deb
check "the upgrade does not restart the agent" has MainPID "$agent"
check "the upgrade keeps the configuration" host grep -q mine /etc/consul.d/consul.hcl
host systemctl restart consul
check "the new agent has the data" eventually data output '^kept$' host praetor kv get key

echo "= Remove"
host apt-get remove -y -qq praetor >/dev/null
check "the agent and the proxies have exited" fails is_running consul
check "no unit has failed" count 0 consul host systemctl --failed
check "the command is gone" host test ! -e /usr/bin/praetor
check "the configuration is kept" host test -e /etc/consul.d/consul.hcl
check "the purge says that secrets remain" output 'Kept /etc/consul.d, .* private keys' host apt-get purge -y -qq praetor
check "the purge deletes the package's configuration file" host test ! -e /etc/consul.d/consul.hcl
check "the purge keeps the data" host test -d /opt/consul/raft
report
