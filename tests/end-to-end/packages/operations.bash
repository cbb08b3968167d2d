# shellcheck shell=bash
# The operations of docs/howto/runbook.md, on hosts with real systemd. runbook.sh and the production trial share them.
# `follow` runs the commands of that page and of the guides that it links to, so the pages and the tests cannot differ.
source "$(dirname "${BASH_SOURCE[0]}")/systemd.bash"
guide docs/howto/runbook.md
servers="s1 s2 s3"

# create_cluster PACKAGE NAME=ADDRESS...: the cluster of the tutorial for five hosts, the empty host c3, and further empty hosts.
create_cluster() {
  local host
  dpkg-deb --raw-extract "$1" "$TMPDIR/package"
  build_next_package
  boot s1=10.0.0.11 s2=10.0.0.12 s3=10.0.0.13 c1=10.0.0.21 c2=10.0.0.22 c3=10.0.0.23 "${@:2}"
  for host in c1 c2 c3; do launch "$host" "$host-web" python3 "$here/application.py" "$work/hang"; done
  install_package s1
  at s1 praetor init | tee "$work/init"
  recovery_key=$(grep -o 'praetor-recovery1[^ ]*' "$work/init")
  join_other_servers
  admin praetor settings backups /var/backups/consul
  admin praetor config write - <<<'Kind = "service-defaults", Name = "api", Protocol = "http"'
  add_client c1
  add_client c2
  add_service c2 api
  add_service c1 web -upstream api:9191
  admin praetor intention create web api
}

# Joins s2 and s3 with the tokens that `init` has printed.
join_other_servers() {
  local host
  management_token=$(sed -n 's/.*CONSUL_HTTP_TOKEN=//p' "$work/init")
  at s1 export "CONSUL_HTTP_TOKEN=$management_token"
  for host in s2 s3; do join_server "$host" "$(grep -o 'praetor1+server.*' "$work/init")"; done
  await_voters
}

join_server() {
  install_package "$1"
  at "$1" export "SERVER_TOKEN=$2" "CONSUL_HTTP_TOKEN=$management_token"
  follow "$1" 'SERVER_TOKEN" | praetor join'
}

add_client() {
  install_package "$1"
  invite "$1"
  follow_in start-a-secure-cluster "$1" 'TOKEN" | praetor join -' 's/TOKEN/JOIN_TOKEN/'
  eventually "$1 is in the catalog" output "^$1 " admin praetor catalog nodes
}

invite() { at "$1" export "JOIN_TOKEN=$(follow_in start-a-secure-cluster s1 'machine invite' 's/-ttl 10m/-count 1/' | grep -o 'praetor1+.*')"; }

# The command `machine revoke` rejects a node that is alive.
await_departure() { eventually "$1 is no longer alive" count 0 "^$1 .* alive" at s1 praetor members; }

remove_client() {
  follow_in remove-a-node "$1" 'disable --now'
  await_departure "$(node_name "$1")"
  follow_in remove-a-node s1 'machine revoke c2' "s/c2/$(node_name "$1")/"
  wipe "$1"
}

# rename_client HOST NAME
rename_client() {
  local old
  old=$(node_name "$1")
  invite "$1"
  follow_in repair-a-node "$1" '-node app-2' "s/app-2/$2/"
  await_departure "$old"
  follow_in remove-a-node s1 'machine revoke c2' "s/c2/$old/"
}

# Lets a client agent miss a rotation of the gossip key.
repair_client() {
  at "$1" systemctl stop consul
  rotate_gossip_key
  invite "$1"
  follow_in repair-a-node "$1" 'join -repair -'$'\r'
}

replace_server() {
  local other token
  read -r other _ <<<"${servers/$1/}"
  wipe "$1"
  eventually "gossip has noticed the loss" count 0 "^$1 .* alive" at "$other" praetor members
  eventually "the other servers have a leader" at "$other" praetor kv put replaced "$1"
  token=$(follow "$other" 'machine revoke s3' "s/s3/$1/" | grep -o 'praetor1+.*')
  join_server "$1" "$token"
  await_voters
}

# Installs the same executable as a new file, in a package of a higher version.
upgrade_servers() {
  local host leader
  build_next_package
  leader=$(find_leader)
  for host in ${servers/$leader/} $leader; do
    follow_in upgrade-a-cluster "$host" 'apt-get install'
    await_voters
  done
}

upgrade_client() {
  follow_in upgrade-a-cluster "$1" 'apt-get install'
  follow_in upgrade-a-cluster "$1" upgrade-proxies
}

rotate_gossip_key() { follow_in encrypt-gossip s1 'keyring -rotate'; }
rotate_ca() { follow s1 'ca rotate'; }

rotate_api_token() {
  admin export "OLD_ACCESSOR=$(as_service c2 api praetor acl token read -self | field AccessorID)"
  at c2 export "NEW_TOKEN=$(follow_in replace-tokens s1 'token clone' | field SecretID)"
  follow_in replace-tokens c2 'NEW_TOKEN praetor'
  follow_in replace-tokens s1 'token delete'
}

add_api_gateway() {
  openssl req -x509 -newkey rsa:2048 -nodes -days 365 -subj /CN=shop.example.com -out "$work/files/shop.pem" \
    -addext subjectAltName=DNS:shop.example.com,IP:10.0.0.23 -keyout "$work/files/shop-key.pem" 2>/dev/null
  at s1 praetor intention create edge api
  at c3 export "EDGE_TOKEN=$(at s1 praetor gateway token api edge -port 8443 -service api -node c3 | tail -n 1)"
  at c3 eval "CONSUL_HTTP_TOKEN=\$EDGE_TOKEN praetor gateway add api edge -port 8443 -cert shop.pem -key shop-key.pem -service api"
}

# add_service HOST SERVICE [FLAG...]
add_service() {
  at "$1" env "CONSUL_HTTP_TOKEN=$(admin praetor services token "$2" -node "$(node_name "$1")")" \
    praetor services add "$2" -port 8080 -check http://127.0.0.1:8080/health -mesh "${@:3}"
}

remove_service() {
  admin praetor acl token delete -accessor-id "$(as_service "$1" "$2" praetor services remove "$2" | grep -oE '[0-9a-f-]{36}')"
  dismiss_losses
}

# Follows the advice of `status` for what the operator has removed on purpose.
dismiss_losses() {
  local id
  for id in $(admin praetor status | sed -n 's/.*status -dismiss //p'); do admin praetor status -dismiss "$id"; done
}

# Waits for a new backup of the leader, and copies its files to the directory that all hosts see. Sets `backup` to its path.
take_backup() {
  local earliest
  earliest=/var/backups/consul/consul-$(date +%s%N)
  admin praetor settings backups -interval 5s /var/backups/consul
  eventually "the leader has verified a new backup" find_backup_after "$earliest"
  admin praetor settings backups /var/backups/consul
  cp "$TMPDIR/$(find_leader)$backup"* "$work/files/"
  backup=/files/${backup##*/}
}

find_backup_after() { backup=$(admin praetor kv get consul-snapshot/last-backup | jq -r .Address) && [[ $backup > $1 ]]; }

restore_backup() {
  admin export "BACKUP=$backup"
  follow_in restore-a-backup s1 'snapshot restore "'
}

recover_servers() {
  # shellcheck disable=SC2086
  wipe $servers
  install_package s1
  at s1 export "BACKUP=$backup" "RECOVERY_KEY=$recovery_key"
  follow_in restore-a-backup s1 'init -restore' | tee "$work/init"
  join_other_servers
  follow_in restore-a-backup s1 'backups -resume'
}

build_next_package() {
  sed -i '/^Version:/s/$/.1/' "$TMPDIR/package/DEBIAN/control"
  dpkg-deb -Znone --build "$TMPDIR/package" "$work/files/praetor.deb" >/dev/null
}

wipe() {
  local host
  for host in "$@"; do destroy_host "$host"; done
  for host in "$@"; do create_host "$host"; done
}

# launch HOST NAME COMMAND...: runs a program of the test's own host in the network of a host.
launch() {
  on "$1" "${@:3}" </dev/null >>"$work/$2.log" 2>&1 &
  echo $! >"$work/$2.pid"
  disown
}

signal() { kill "-$1" "$(cat "$work/$2.pid")"; }
admin() { at s1 "$@"; }
as_service() { at "$1" env "CONSUL_HTTP_TOKEN_FILE=/etc/consul-proxy/$2.token" "${@:3}"; }
field() { sed -n "s/^$1: *//p"; }
install_package() { at "$1" dpkg --install praetor.deb >/dev/null; }
node_name() { sed -n 's/^node_name *= "\(.*\)"/\1/p' "$TMPDIR/$1/etc/consul.d/praetor.hcl"; }
find_leader() { admin praetor operator raft list-peers | awk '$4 == "leader" { print $1 }' | grep .; }
await_voters() { eventually "the cluster tolerates a failure" output '^Failure Tolerance: +1' admin praetor operator autopilot state; }
