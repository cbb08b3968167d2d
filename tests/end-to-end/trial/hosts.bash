# shellcheck shell=bash
# shellcheck disable=SC2154 # The script `run` and the files that it sources set the shared variables.
# The hosts of the trial. Each agent has a memory limit and a small disk of its own.
clients="c1 c2 c3"

start_cluster() {
  prepare_memory_groups
  create_cluster "$1" c4=10.0.0.24 s2-old=10.0.0.32 s3-old=10.0.0.33
  add_client c3
  add_service c3 api
  add_api_gateway
  sample_memory &
}

# With version 1 of control groups, systemd cannot limit memory. The trial then manages that controller itself.
prepare_memory_groups() {
  if grep -qw memory /sys/fs/cgroup/cgroup.controllers; then
    mkdir /sys/fs/cgroup/trial
    echo $$ >/sys/fs/cgroup/trial/cgroup.procs
    echo +memory >/sys/fs/cgroup/cgroup.subtree_control
  else
    mount --mkdir -t cgroup -o memory none /run/memory
  fi
}

# prepare_root HOST DIRECTORY: systemd.bash calls it before a host boots.
prepare_root() {
  local disk mib=200
  [[ $1 != s* ]] || mib=512
  limit_memory "$1" "$2" $((mib << 20)) | install -D -m 0644 /dev/stdin "$2/etc/systemd/system/consul.service.d/memory.conf"
  # The root is a tmpfs, whose files would count as the agent's memory.
  disk=$(mktemp -p "$work")
  mkfs.ext4 -q -m 0 -E lazy_journal_init "$disk" 4G
  mount --mkdir -o loop,noinit_itable "$disk" "$2/opt/consul"
  rm "$disk"
  mount --mkdir --bind "$(mktemp -d -p "$work")" "$2/var/backups/consul"
  echo "nameserver 10.0.0.24" >"$2/etc/resolv.conf"
}

# limit_memory HOST DIRECTORY BYTES: prints the settings of the agent's unit.
limit_memory() {
  echo "[Service]"
  if [ ! -d /run/memory ]; then
    printf 'MemoryMax=%s\nMemorySwapMax=0\n' "$3"
    # systemd ignores a limit that it cannot set.
    echo "ExecStartPre=grep -qx $3 /sys/fs/cgroup/system.slice/consul.service/memory.max"
    return
  fi
  mkdir -p "/run/memory/$1"
  echo "$3" >"/run/memory/$1/memory.limit_in_bytes"
  echo 0 >"/run/memory/$1/memory.swappiness"
  chmod a+w "/run/memory/$1/cgroup.procs"
  mount --mkdir --bind "/run/memory/$1" "$2/memory"
  echo "ExecStart="
  sed -n "s|^ExecStart=\(.*\)|ExecStart=sh -c 'echo 0 >/memory/cgroup.procs \&\& exec \1'|p" "$root/deploy/systemd/consul.service"
  # .NET does not see this group, so it is given the limits that it would derive from the group.
  printf 'Environment=DOTNET_GCTotalPhysicalMemory=%x DOTNET_GCHeapHardLimit=%x\n' "$3" $(($3 * 3 / 4))
}

# await_sidecars SERVICE COUNT: the applications alone would not notice if one of two instances stayed away.
await_sidecars() { eventually "$1 has $2 healthy sidecars" count "$2" '^10' on c1 dig +short @127.0.0.1 -p 8600 "$1.connect.consul"; }

agent_pid() { grep -m 1 . "/sys/fs/cgroup/$1/payload/system.slice/consul.service/cgroup.procs"; }

sample_memory() {
  local host mib
  while sleep 5; do
    for host in $servers $clients; do
      # An agent that is down has no sample.
      mib=$(exec 2>/dev/null; awk '/^RssAnon/ { print int($2 / 1024) }' "/proc/$(agent_pid "$host")/status" | grep .) || continue
      record memory "$host" "$mib"
    done
  done
}

# choose_host STEP NUMBER: the host that has the role at the end of the step's name. Other steps have no host.
choose_host() {
  local candidates=("")
  case $1 in
  *-leader) candidates=("$(find_leader)") ;;
  *-follower) read -ra candidates <<<"${servers/$(find_leader)/}" ;;
  *-client) read -ra candidates <<<"$clients" ;;
  esac
  echo "${candidates[$2 % ${#candidates[@]}]}"
}
