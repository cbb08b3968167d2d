#!/usr/bin/env bash
# Installs, upgrades, removes and purges the Debian package in a copy of this machine: what is written there is on an overlay in memory.
# It takes root. Usage: tests/end-to-end/packages/deb.sh PACKAGE.deb
set -euo pipefail
package=$(realpath "${1:?usage: tests/end-to-end/packages/deb.sh PACKAGE.deb}")

if [ -z "${PRAETOR_IN_COPY:-}" ]; then
  root=$(mktemp -d)
  trap 'rmdir "$root"' EXIT
  # The mounts end with the namespace.
  unshare --mount env PRAETOR_IN_COPY="$root" "$0" "$package"
  exit
fi

root=$PRAETOR_IN_COPY
mount -t tmpfs -o mode=755 tmpfs "$root"
mkdir "$root/upper" "$root/work" "$root/machine"
mount -t overlay overlay -o "lowerdir=/,upperdir=$root/upper,workdir=$root/work" "$root/machine"
mount -t proc proc "$root/machine/proc"
mount -t tmpfs tmpfs "$root/machine/run"
mount --rbind /dev "$root/machine/dev"
cp "$package" "$root/machine/package.deb"
cd "$root/machine"

machine() { chroot "$root/machine" "$@"; }
check() {
  if ! "${@:2}"; then
    echo "FAILED: $1" >&2
    exit 1
  fi
  echo "ok: $1"
}

# Without triggers, because man-db would index every man page of the machine.
machine dpkg --no-triggers -i /package.deb >/dev/null
check "the command is there under both names" machine sh -c 'consul version >/dev/null && praetor version >/dev/null'
check "the agent's user owns the configuration" test "$(machine stat -c '%U %a' /etc/consul.d/consul.hcl)" = "consul 640"
check "the configuration is valid" machine consul validate -quiet /etc/consul.d
check "the units for proxies are there" test -e usr/lib/systemd/system/consul-sidecar@.service -a -e usr/lib/systemd/system/consul-gateway@.service
check "only the agent's user can read backups" test "$(machine stat -c '%U %a' /var/backups/consul)" = "consul 700"
check "bash completes commands" test "$(machine bash -c '. /usr/share/bash-completion/completions/consul && COMP_LINE="consul kv g" consul')" = get
manual() { zgrep -qF -- "$2" "usr/share/man/man1/$1.1.gz"; }
check "the man page of the program refers to its commands" manual consul 'praetor\-kv (1)'
check "the man page of a subcommand has its flags" manual praetor-acl-token-create '\-expires\-ttl'
check "the man page of a command has its examples" manual praetor-init '$ praetor init \-bind'

echo 'datacenter = "mine"' >>etc/consul.d/consul.hcl
touch opt/consul/data
machine dpkg --no-triggers -i /package.deb >/dev/null
check "an upgrade keeps the configuration" grep -q mine etc/consul.d/consul.hcl

machine dpkg --no-triggers -r praetor >/dev/null
check "the command is gone after the removal" test ! -e usr/bin/praetor
check "the configuration is kept" test -e etc/consul.d/consul.hcl

machine dpkg --no-triggers -P praetor >/dev/null
check "the configuration is gone after the purge" test ! -e etc/consul.d
check "the data is kept" test -e opt/consul/data
