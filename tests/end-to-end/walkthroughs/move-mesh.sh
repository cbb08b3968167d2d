#!/usr/bin/env bash
# A mesh of real Consul agents moves to Praetor one host at a time, by docs/howto/move-from-consul.md. Two proxies of
# Consul run all the while. Each request is a new handshake, and none may fail while the servers are replaced.
# `eng/setup.sh mesh` installs Consul 1.7.3.
source "$(dirname "$0")/guides.bash"
real=$root/artifacts/programs/consul/bin/consul
hosts s1=10.77.8.11 s2=10.77.8.12 s3=10.77.8.13 front=10.77.8.21 back=10.77.8.22
cd "$work"
cat >common.hcl <<'END'
connect { enabled = true }
retry_join = ["10.77.8.11", "10.77.8.12"]
retry_interval = "1s"
disable_update_check = true
performance { raft_multiplier = 2, leave_drain_time = "1s" }
autopilot { server_stabilization_time = "2s", last_contact_threshold = "10s", cleanup_dead_servers = false }
END
echo 'server = true, bootstrap_expect = 3' | tee s1.hcl s2.hcl >s3.hcl
cat >front.hcl <<'END'
services { name = "web", port = 8080, connect { sidecar_service { proxy { upstreams = [{ destination_name = "db", local_bind_port = 9191 }] } } } }
services { name = "ads", port = 8081, connect { sidecar_service { proxy { upstreams = [{ destination_name = "db", local_bind_port = 9192 }] } } } }
END
cat >back.hcl <<'END'
service { name = "db", port = 8080, connect { sidecar_service { checks = [{ name = "up", tcp = "127.0.0.1:21000", interval = "1s" }] } } }
END

# daemon HOST NAME COMMAND...: runs a program until the test ends.
daemon() {
  on "$1" "${@:3}" >>"$2.log" 2>&1 &
  started+=($!)
  echo $! >"$2.pid"
}
# run BINARY HOST
run() { daemon "$2" "$2" "$1" agent -data-dir="$2" -config-file=common.hcl -config-file="$2.hcl"; }
api() { on "$1" curl -fs -m 30 "${@:3}" "localhost:8500/v1/$2"; }
calls() { on front curl -fs -m 30 -o /dev/null "localhost:$1"; }
is_voter() { output "^$1 +$(cat "$1/node-id") .* true " on front consul operator raft list-peers; }
replace() {
  on "$1" consul leave >/dev/null
  wait "$(cat "$1.pid")" 2>/dev/null || true
  rm -r "$1/raft" "$1/node-id"
  run "$binary" "$1"
  eventually "$1 is a voter with Praetor" is_voter "$1"
}
# A name that no agent has a leaf for.
signs() { api front "agent/connect/ca/leaf/new-$RANDOM" | jq -r .CertPEM >leaf.pem && openssl verify -CAfile root.pem -untrusted leaf.pem leaf.pem; }
mesh_works() {
  eventually "$1: a new leaf is valid under the root that Consul has made" signs
  eventually "$1: web reaches db" calls 9191
  eventually "$1: an intention denies ads" output Denied fails on front consul intention check ads db
  fails calls 9192
}
write_newer_field() { on front consul config write - <<<'Kind = "service-defaults", Name = "db", MaxRequestHeadersKB = 96'; }

for host in s1 s2 s3 front back; do run "$real" "$host"; done
eventually "Consul's cluster takes intentions" on front "$real" intention create -deny '*' db
on front "$real" intention create web db
api front connect/ca/roots | jq -r '.Roots[0].RootCert' >root.pem
daemon back db python3 -m http.server 8080 --bind 127.0.0.1 --directory files
daemon back db-proxy "$real" connect proxy -sidecar-for db
for service in web ads; do daemon front "$service-proxy" "$real" connect proxy -sidecar-for "$service"; done
mesh_works "Consul alone"

# Consul's proxy asks its agent about each connection, so it takes none while that restarts.
for host in back front; do
  stop "$host" TERM
  run "$binary" "$host"
  eventually "$host has its sidecar again" output sidecar-proxy api "$host" agent/services
  mesh_works "$host has moved"
done

while [ ! -e finished ] && [ -d "$work" ]; do
  if calls 9191; then echo ok; else echo failed; fi >>requests
  sleep 0.1
done &
traffic=$!
started+=("$traffic")

last=$(leader s1 s2 s3)
others=()
for host in s1 s2 s3; do [ "$host" = "$last" ] || others+=("$host"); done
for host in "${others[@]}"; do replace "$host"; done
mesh_works "two servers have moved"

stop "$last" KILL
eventually "a server of Praetor is elected" leader "${others[@]}"
run "$real" "$last"
eventually "the server of Consul is back" output "^$last .*alive" on front consul members
mesh_works "Praetor leads a server of Consul"
eventually "a field that Consul lacks is rejected" output MaxRequestHeadersKB fails write_newer_field
eventually "nothing prevents a downgrade" on front consul operator downgrade-check

replace "$last"
mesh_works "all have moved"
eventually "the intentions have become an entry" output '"web"' on front consul config read -kind service-intentions -name db
eventually "the field is accepted now" write_newer_field
eventually "it prevents a downgrade" output 'db .*MaxRequestHeadersKB' fails on front consul operator downgrade-check

echo '{"Provider": "consul", "Config": {"PrivateKeyBits": 384}}' >ca.json
on front consul connect ca set-config -config-file ca.json
has_cross_signed_leaf() { [ "$(api "$1" "agent/connect/ca/leaf/$2" | jq -r .CertPEM | grep -c 'BEGIN CERTIFICATE')" = 2 ]; }
eventually "db has a leaf of the next root" has_cross_signed_leaf back db
mesh_works "the root is rotated"
eventually "so has web" has_cross_signed_leaf front web

touch finished
wait "$traffic"
sort requests | uniq -c
fails grep -q failed requests
