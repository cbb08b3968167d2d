# shellcheck shell=bash
# Sourced by tests whose hosts run real systemd, in containers of systemd-nspawn. It takes the network and the functions
# that follow a guide from the walkthroughs. PRAETOR_SYSTEMD_ROOT is a tar file of a minimal Debian with systemd.
here=$(dirname "${BASH_SOURCE[0]}")
if [ -z "${PRAETOR_FENCED:-}" ]; then
  # When the test exits, `fence` kills its processes and drops its mounts, including the tmpfs with the hosts' files.
  TMPDIR=$(mktemp -d)
  trap 'rmdir "$TMPDIR"' EXIT
  PRAETOR_FENCED=1 TMPDIR=$TMPDIR "$here/../platforms/fence" praetor-systemd "$0" "$@"
  exit
fi
mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs "$TMPDIR"
mount -t cgroup2 none /sys/fs/cgroup
source "$here/../walkthroughs/guides.bash"
source "$here/checks.bash"

# boot NAME=ADDRESS...: starts hosts, each with a fresh copy of the root. They see $work/files as /files.
boot() {
  local host
  hosts "$@"
  for host in "${@%%=*}"; do
    mkdir "$TMPDIR/$host" "/sys/fs/cgroup/$host"
    tar -xf "$PRAETOR_SYSTEMD_ROOT" -C "$TMPDIR/$host"
    echo "$host" >"$TMPDIR/$host/etc/hostname"
    # Each systemd needs a control group of its own.
    (
      echo "$BASHPID" >"/sys/fs/cgroup/$host/cgroup.procs"
      exec nsenter --net="/run/netns/$prefix-$host" env -u TMPDIR systemd-nspawn --boot --directory "$TMPDIR/$host" \
        --register=no --keep-unit --console=pipe --link-journal=no --bind-ro "$work/files:/files"
    ) </dev/null >"$work/$host.log" 2>&1 &
    started+=($!)
    echo $! >"$work/$host.pid"
    disown
    ip -n "$prefix-$host" route add default dev eth0
    eventually "$host has booted" at "$host" systemctl is-active multi-user.target
    at "$host" journalctl --follow >"$work/$host-journal.log" 2>&1 &
    disown
  done
}

# at HOST COMMAND...: runs a command in the root shell of a host, which keeps its variables from call to call.
at() {
  local init
  init=$(pgrep -P "$(cat "$work/$1.pid")" -x systemd) || return
  # shellcheck disable=SC2016
  env -i PATH=/usr/sbin:/usr/bin HOME=/root DEBIAN_FRONTEND=noninteractive nsenter --target "$init" --all --root --wd \
    bash -eo pipefail -c 'touch ~/shell; source ~/shell; cd /files; set -a; "$@"; export -p >~/shell' bash "${@:2}"
}
