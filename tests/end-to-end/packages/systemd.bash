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

# boot NAME=ADDRESS...: creates a network, and starts its hosts. They see $work/files as /files.
boot() {
  local host
  hosts "$@"
  for host in "${@%%=*}"; do
    ip -n "$prefix-$host" route add default dev eth0
    create_host "$host"
  done
}

# create_host HOST: starts a host with a fresh copy of the root. A test can change the copy in `prepare_root HOST DIRECTORY`.
create_host() {
  mkdir -p "$TMPDIR/$1"
  mount -t tmpfs -o mode=755 tmpfs "$TMPDIR/$1"
  tar -xf "$PRAETOR_SYSTEMD_ROOT" -C "$TMPDIR/$1"
  echo "$1" >"$TMPDIR/$1/etc/hostname"
  echo "127.0.0.1 localhost" >"$TMPDIR/$1/etc/hosts"
  if declare -F prepare_root >/dev/null; then prepare_root "$1" "$TMPDIR/$1"; fi
  # Each systemd needs a control group of its own.
  mkdir "/sys/fs/cgroup/$1"
  (
    echo "$BASHPID" >"/sys/fs/cgroup/$1/cgroup.procs"
    exec nsenter --net="/run/netns/$prefix-$1" env -u TMPDIR SYSTEMD_NSPAWN_LOCK=0 systemd-nspawn --boot --directory "$TMPDIR/$1" \
      --register=no --keep-unit --console=pipe --link-journal=no --resolv-conf=off --bind-ro "$work/files:/files"
  ) </dev/null >>"$work/$1.log" 2>&1 &
  echo $! >"$work/$1.pid"
  disown
  eventually "$1 has booted" at "$1" systemctl is-active multi-user.target
  at "$1" journalctl --follow --output short-unix >>"$work/$1-journal.log" 2>&1 &
  disown
}

# destroy_host HOST: kills all processes of a host, and deletes its files.
destroy_host() {
  echo 1 >"/sys/fs/cgroup/$1/cgroup.kill"
  eventually "$1 is off" find "/sys/fs/cgroup/$1" -depth -type d -delete
  umount --recursive --lazy "$TMPDIR/$1"
}

# at HOST COMMAND...: runs a command in the root shell of a host, which keeps its variables from call to call.
# It replaces the function of guides.bash, so that `follow` runs its commands in the containers.
at() {
  local init
  init=$(pgrep -P "$(cat "$work/$1.pid")" -x systemd) || return
  env -i PATH=/usr/sbin:/usr/bin HOME=/root DEBIAN_FRONTEND=noninteractive nsenter --target "$init" --all --root --wd \
    bash -eo pipefail -c 'touch ~/shell; source ~/shell; cd /files; set -a; "$@"; export -p >~/shell' bash "${@:2}"
}
