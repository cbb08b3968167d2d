#!/usr/bin/env bash
# Three servers and two clients from `init` and `join TOKEN`. What must be rejected is tried, and the first server is
# lost half way.
source "$(dirname "$0")/guides.bash"
machines s1=10.0.0.11 s2=10.0.0.12 s3=10.0.0.13 c1=10.0.0.21 c2=10.0.0.22 rogue=10.0.0.66

# What the package does, on a host with systemd.
# `init` and `join` run again as the user of the service, so they must be the installed executable.
rm "$work/bin/praetor"
guide deploy/README.md
follow "s1 s2 s3 c1 c2" useradd '/server.hcl/d; s|^systemctl.*|mkdir -p /run/systemd/system|'

guide docs/howto/start-a-secure-cluster.md
join() { follow "$1" 'sh echo "$TOKEN" | praetor join -'$'\r' "s/\$TOKEN/$2/"; }
# rejected REASON ARGUMENTS...: c2 tries to join, and gets no file but the lock of the attempt.
rejected() {
  output "$1" fails at c2 praetor join "${@:2}"
  count 0 . at c2 find /etc/consul.d -type f -not -name set-up.lock
}

follow s1 'praetor init' | tee "$work/init"
management=$(grep -o 'CONSUL_HTTP_TOKEN=.*' "$work/init")
for_servers=$(grep -o 'praetor1+server.*' "$work/init")
for_clients=$(grep -o 'praetor1+client.*' "$work/init")
admin() { at "$1" env "$management" praetor "${@:2}"; }
fails at s1 grep -r "${management#*=}" /etc/consul.d
output '^Nothing to do' at s1 praetor init

# These two are told of no server but the first.
join c1 "$for_clients"
join s2 "$for_servers"
expiring=$(admin s1 machine invite -ttl 1m)
at s3 praetor join "$for_servers"
eventually "three servers vote" output 'Failure Tolerance: +1' admin s1 operator autopilot state
output '\[4/4\]' admin c1 keyring -list
eventually "status finds nothing" admin c1 status
output 'Permission denied' fails at c1 praetor kv put a b
output 'Successfully joined' admin c1 join 10.0.0.12
fails at c1 grep -r 'PRIVATE KEY' /etc/consul.d /opt/consul
count 0 . at s2 find /etc/consul.d /opt/consul '(' -name '*.pem' -o -name 'praetor*' ')' -perm /077

rejected 'not a join token for servers' "${for_clients/+client+/+server+}"
rejected 'the name s2 is in use' -node s2 "$for_clients"
rejected 'the name c1 is in use' -node c1 "$for_clients"

# Another cluster, in the foreground. Then its server offers our CA, which is public, without a certificate of it.
mkdir "$work/open" && echo 'encrypt_verify_incoming = false' >"$work/open/server.hcl"
output 'overrides the encryption' fails on rogue consul init -config-dir "$work/open" -data-dir "$work/open-data"
output 'node must consist of' fails on rogue consul init -node 'no.name' -config-dir "$work/other" -data-dir "$work/other-data"
# This attempt fails at its last step, when it cannot print the management token.
output 'have been removed' fails on rogue sh -c 'exec consul init "$@" >/dev/full' sh -config-dir "$work/other" -data-dir "$work/other-data"
on rogue consul init -config-dir "$work/other" -data-dir "$work/other-data" >>"$work/rogue.log" 2>&1 &
started+=($!)
echo $! >"$work/rogue.pid"
eventually "the other cluster runs" output 8300 on rogue curl -s localhost:8500/v1/status/leader
rejected 'does not match the CA in the join token' "$for_clients" 10.0.0.66
at c1 cat /etc/consul.d/tls/servers-ca.pem >"$work/other/tls/servers-ca.pem"
eventually "it offers our CA" grep 'certificates were reloaded' "$work/rogue.log"
rejected 'unknown authority' "$for_clients" 10.0.0.66
stop rogue KILL

eventually "the short token has expired" fails at s1 praetor acl token read -self -token "$(cut -d+ -f4 <<<"$expiring")"
rejected 'has expired' "$expiring"

at s1 bash -c 'kill -9 $(cat /run/consul.pid)'
eventually "another server leads" admin s2 kv put a b
at s2 export "$management"
late=$(follow s2 'machine invite')
follow_in remove-a-node s2 'revoke -' "s/\$TOKEN/$for_clients/"
rejected 'was revoked' "$for_clients" 10.0.0.12
join c2 "$late"
eventually "a client has joined without the first server" output '^b$' admin c2 kv get a

# A new root of the mesh makes the clients' certificates due.
echo '{"Provider": "consul", "Config": {"PrivateKeyType": "ec", "PrivateKeyBits": 384}}' >"$work/files/root.json"
admin s2 connect ca set-config -config-file root.json
eventually "a client has renewed its certificate" count 2 'uses a certificate' cat "$work/c1.log"
at c1 systemctl restart consul
eventually "that client starts without the first server" output '^b$' admin c1 kv get a

# A server starts with a certificate that ends tomorrow.
at s2 praetor tls cert create -server -node s2 -days 1 -ca /etc/consul.d/tls/servers-ca.pem -key /etc/consul.d/tls/servers-ca-key.pem
at s2 bash -c 'cat dc1-server-consul-0*.pem >/opt/consul/server.pem'
at s2 systemctl restart consul
at s2 openssl x509 -in /opt/consul/server.pem -noout -checkend $((80 * 86400))
eventually "the server is back with a renewed certificate" admin s2 kv put a c

at c2 bash -c 'kill -9 $(cat /run/consul.pid)'
eventually "gossip has noticed the loss" count 0 '^c2 .* alive' admin s2 members
follow_in remove-a-node s2 'revoke c2'
eventually "the revoked machine is no member" count 0 '^c2 ' admin s2 members
output 'certificate from any server.*ACL not found' fails at c2 timeout 20 praetor agent -config-dir /etc/consul.d
output 'revoked after the join token' fails at c2 praetor join -repair "$late"
follow_in repair-a-node c2 'join -repair -'$'\r' "s/\$JOIN_TOKEN/$(admin s2 machine invite)/"
eventually "its name is given again" output '^c2 ' admin c2 catalog nodes
followed
