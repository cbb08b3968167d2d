# shellcheck shell=bash
# shellcheck disable=SC2154 # The script `run` and the files that it sources set the shared variables.
# Starts the applications of the trial, each with its own ACL token. They run in the networks of the client hosts.
PATH=$root/artifacts/programs/vault/bin:$PATH

start_applications() {
  local host name
  for name in kv lock vault patroni templates large queries checks burst stream expiry external; do create_token "$name"; done
  admin praetor acl token create -policy-name builtin/global-read-only | field SecretID >"$work/status.token"
  admin praetor settings external-checks -allow 10.0.0.22/32
  echo 0 >"$work/epoch"
  launch c4 name-server dnsmasq --no-daemon --no-resolv --conf-file=/dev/null --local=/example.test/ --address=/example.test/127.0.0.1

  for host in c1 c2; do
    start_vault "$host"
    start_patroni "$host"
  done
  eventually "Vault is initialized" on c1 vault operator init -address http://127.0.0.1:8200 -key-shares 1 -key-threshold 1 -format json
  cp "$work/last" "$work/vault.json"
  unseal_vault
  eventually "Vault stores secrets" on c1 env "VAULT_TOKEN=$(jq -r .root_token "$work/vault.json")" \
    vault secrets enable -address http://127.0.0.1:8200 kv

  echo '{{ keyOrDefault "templates/clock" "0" }}' >"$work/files/clock.tpl"
  at c1 systemd-run --unit consul-template --setenv "CONSUL_HTTP_TOKEN=$(cat "$work/templates.token")" \
    praetor template -template /files/clock.tpl:/srv/clock
  # Debian's Python has the PostgreSQL client.
  for host in $clients; do launch "$host" "$host-applications" /usr/bin/python3 "$trial/applications.py" "$host"; done
}

create_token() {
  admin praetor acl policy create -name "$1" -rules - >/dev/null <<END
key_prefix "$1/" { policy = "write" }
service "$1" { policy = "write" }
node "$1" { policy = "write" }
node_prefix "" { policy = "read" }
agent_prefix "" { policy = "read" }
session_prefix "" { policy = "write" }
END
  admin praetor acl token create -policy-name "$1" | field SecretID >"$work/$1.token"
}

start_vault() {
  cat >"$work/$1-vault.hcl" <<END
storage "consul" { token = "$(cat "$work/vault.token")" }
listener "tcp" {
  address     = "0.0.0.0:8200"
  tls_disable = true
}
api_addr      = "http://10.0.0.2${1#c}:8200"
disable_mlock = true
END
  launch "$1" "$1-vault" vault server -config "$work/$1-vault.hcl"
}

unseal_vault() {
  local host
  for host in c1 c2; do
    eventually "Vault on $host is unsealed" on "$host" \
      vault operator unseal -address http://127.0.0.1:8200 "$(jq -r '.unseal_keys_hex[0]' "$work/vault.json")"
  done
}

restart_vault() {
  local host
  for host in c1 c2; do
    signal KILL "$host-vault"
    eventually "Vault on $host has exited" count 0 :8200 on "$host" ss -ltn
    start_vault "$host"
  done
  unseal_vault
}

# Patroni keeps its default timeouts. It demotes the primary when the KV store has been unavailable for 10 seconds.
start_patroni() {
  local address=10.0.0.2${1#c} programs=(/usr/lib/postgresql/*/bin)
  cat >"$work/$1-patroni.yml" <<END
namespace: patroni
scope: patroni
name: $1
consul: { host: "127.0.0.1:8500", token: "$(cat "$work/patroni.token")", register_service: true }
restapi: { listen: "$address:8008", connect_address: "$address:8008" }
bootstrap:
  dcs: { postgresql: { use_pg_rewind: true } }
  initdb: [auth: trust, no-sync]
postgresql:
  listen: $address:5432
  connect_address: $address:5432
  data_dir: $work/$1-postgresql
  bin_dir: ${programs[-1]}
  pgpass: $work/$1-pgpass
  remove_data_directory_on_rewind_failure: true
  authentication: { superuser: { username: postgres }, replication: { username: postgres } }
  pg_hba: [host all all 10.0.0.0/24 trust, host replication all 10.0.0.0/24 trust]
  parameters: { unix_socket_directories: "", shared_buffers: 16MB, fsync: "off", dynamic_shared_memory_type: mmap }
END
  # PostgreSQL does not run as root.
  launch "$1" "$1-patroni" unshare --user --map-user=postgres --map-group=postgres patroni "$work/$1-patroni.yml"
}
