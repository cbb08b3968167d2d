# shellcheck shell=bash
# shellcheck disable=SC2154 # The script `run` and the files that it sources set the shared variables.
# The steps of the trial. The step `freeze-leader` calls `step_freeze HOST SECONDS`. The table in docs/reliability.md lists all steps.

step_restart() { at "$1" systemctl restart consul; }
step_replace() { replace_server "$1"; }
step_rename() { rename_client "$1" "$1-$SECONDS"; }
step_rotate-gossip-key() { rotate_gossip_key; }

step_upgrade() {
  local host
  upgrade_servers
  for host in $clients; do
    upgrade_client "$host"
    await_sidecars api 2
  done
}

# The agents spread their renewals over 30 seconds.
step_rotate-ca() {
  rotate_ca
  sleep 30
}

# The agents cache the deleted token for 30 seconds.
step_rotate-token() {
  rotate_api_token
  sleep 30
}

step_add-and-remove-host() {
  add_client c4
  sleep 10
  remove_client c4
}

step_deploy-and-remove-service() {
  add_service c3 canary
  await_sidecars canary 1
  remove_service c3 canary
  await_sidecars canary 0
}

step_restore() { rewind restore_backup; }
step_recover() { rewind recover_beside_old_servers; }

# The new servers have the old addresses, so the disks of two old servers return on spare hosts.
recover_beside_old_servers() {
  local host
  for host in s2 s3; do install_package "$host-old"; done
  for host in s2 s3; do
    kill -STOP "$(agent_pid "$host")"
    tar -C "$TMPDIR/$host" --numeric-owner -c etc/consul.d opt/consul | tar -C "$TMPDIR/$host-old" -x
    sed -i "s/\"10.0.0.1${host#s}\"/\"10.0.0.3${host#s}\"/" "$TMPDIR/$host-old/etc/consul.d/praetor.hcl"
  done
  recover_servers
  admin praetor kv put recovered yes
  for host in s2 s3; do at "$host-old" systemctl start --no-block consul; done
  eventually "s1 rejects the old servers" output 'rejected, because it belongs to the Raft cluster' at s1 journalctl -u consul
  sleep 30
  for host in $servers; do
    output '^yes$' at "$host" env "CONSUL_HTTP_TOKEN=$management_token" praetor kv get -stale recovered
  done
  admin praetor kv delete recovered
  wipe s2-old s3-old
}

# rewind OPERATION: a restore loses writes on purpose, so the applications use new keys after it.
rewind() {
  local marker=before-$SECONDS
  admin praetor kv put marker "$marker"
  take_backup
  admin praetor kv put marker after
  echo restoring >"$work/epoch"
  "$1"
  output "^$marker\$" admin praetor kv get marker
  # The backup contains the short interval that `take_backup` had set.
  admin praetor settings backups /var/backups/consul
  echo "$SECONDS" >"$work/epoch"
  restart_vault
}

step_kill() {
  record kill "$1"
  kill -KILL "$(agent_pid "$1")"
  eventually "systemd has noticed the kill" fails at "$1" systemctl is-active consul
  at "$1" systemctl stop consul
  sleep "$2"
  at "$1" systemctl start consul
}

# systemd starts the servers again.
step_kill-all-servers() {
  local host
  for host in $servers; do
    record kill "$host"
    kill -KILL "$(agent_pid "$host")"
  done
}

step_freeze() {
  kill -STOP "$(agent_pid "$1")"
  sleep "$2"
  kill -CONT "$(agent_pid "$1")"
}

# The link stays up, so the packets vanish without an error.
step_partition() {
  ip -n "$prefix-bridge" link set dev "$1" nomaster
  sleep "$2"
  ip -n "$prefix-bridge" link set dev "$1" master bridge
}

step_stall-disk() {
  # 124 is the exit code after a timeout.
  timeout "$2" strace -qf -o /dev/null -e trace=fsync,fdatasync -e "inject=fsync,fdatasync:delay_enter=${2}s" -p "$(agent_pid "$1")" || [ $? = 124 ]
}

step_fill-disk() {
  local file=$TMPDIR/$1/opt/consul/filler end=$((SECONDS + $2))
  # Each attempt takes all free blocks, including those that the agent has just freed.
  while [ "$SECONDS" -lt "$end" ]; do
    output 'No space left' fails fallocate --length 4G "$file" >/dev/null
    sleep 1
  done
  rm "$file"
}

step_silence-name-server() {
  signal STOP name-server
  sleep "$2"
  signal CONT name-server
}

# The instances still pass their health checks. Rule 5 needs a failure of more than a minute.
step_hang-application() {
  touch "$work/hang"
  sleep 80
  rm "$work/hang"
}

step_read-burst() {
  local token
  token="X-Consul-Token: $(cat "$work/burst.token")"
  head -c 400000 /dev/urandom | on "$1" curl -fsS -X PUT -H "$token" --data-binary @- 'localhost:8500/v1/kv/burst/[1-5]'
  on "$1" curl -fsS -o /dev/null -H "$token" 'localhost:8500/v1/kv/burst/?recurse'
  on "$1" wrk --threads 1 --connections 150 --duration 20s --timeout 20s -H "$token" 'http://127.0.0.1:8500/v1/kv/burst/?recurse'
}

# The log grows beyond the servers' heap, while the state stays small. The range of flags makes curl repeat the request.
# A server applies its log in batches. The snapshot and the parallel requests put most of the burst into one batch.
step_write-burst() {
  admin praetor snapshot save /tmp/before-burst.snap
  head -c 500000 /dev/urandom |
    on c3 curl -fsS --no-progress-meter --fail-early --parallel --parallel-max 4 -X PUT -H "X-Consul-Token: $(cat "$work/large.token")" --data-binary @- 'localhost:8500/v1/kv/large/0?flags=[1-950]' >/dev/null
}
