#!/usr/bin/env bash
# docs/howto/give-agents-certificates.md, with its own files. Consul 1.7.3 has auto_encrypt, and takes part as a client and as a server.
# `eng/setup.sh mesh` installs it.
source "$(dirname "$0")/guides.bash"
consul=$root/artifacts/programs/consul/bin/consul
machines server=10.0.0.11 token=10.0.0.21 jwt=10.0.0.22 old=10.0.0.23
cd "$work/files"
management=11111111-2222-4333-8444-555555555555
gossip=$(consul keygen)
export CONSUL_HTTP_TOKEN=$management
run() { start "$1" -data-dir="$work/data-$1" -retry-interval=1s "${@:2}"; }
run_consul() {
  on "$1" "$consul" agent -data-dir="$work/consul-$1" -retry-interval=1s "${@:2}" >>"$work/$1.log" 2>&1 &
  started+=($!)
}
writes() { at "$1" consul kv put "from/$1" 1; }
serial_of() { at "$1" openssl s_client -connect localhost:8501 </dev/null 2>/dev/null | openssl x509 -noout -serial; }
differs() { [ "$(serial_of "$1")" != "$2" ]; }
encode() { basenc --base64url -w0 | tr -d =; }

guide docs/howto/give-agents-certificates.md
follow server 'praetor tls ca create'
for file in server.hcl auto-encrypt.hcl auto-config.hcl; do follow server "# $file"; done
openssl genrsa -out jwt.key 2048 2>/dev/null
follow server '# authorization.hcl' "s#jwks_url .*#jwt_validation_pub_keys = [$(openssl rsa -in jwt.key -pubout 2>/dev/null | jq -Rs . | sed 's/\\/\\\\/g')]#"
followed
signed=$(echo -n '{"alg":"RS256"}' | encode).$(echo -n '{"iss":"provisioning","aud":"agents","sub":"jwt","nbf":1,"exp":4700000000}' | encode)
echo "$signed.$(echo -n "$signed" | openssl dgst -sha256 -sign jwt.key | encode)" >intro.jwt
echo "encrypt = \"$gossip\", acl { enabled = true, default_policy = \"deny\", tokens { agent = \"$management\" } }" >secrets.hcl
server=(-server -bootstrap -config-file=server.hcl -config-file=authorization.hcl -config-file=secrets.hcl -hcl "acl { tokens { initial_management = \"$management\" } }")

run token -config-file=auto-encrypt.hcl -config-file=secrets.hcl -https-port=8501
run jwt -config-file=auto-config.hcl -https-port=8501
eventually "an agent says why it waits" grep -q 'certificate from any server.*10.0.0.11:8300' "$work/token.log"
run server "${server[@]}"
run_consul old -config-file=secrets.hcl -retry-join=10.0.0.11 -hcl 'ca_file = "consul-agent-ca.pem", verify_outgoing = true, auto_encrypt { tls = true }'
for host in token jwt old; do eventually "$host writes" writes "$host"; done
eventually "all are in the catalog" count 4 dc1 at server consul catalog nodes
at server curl -fs 'localhost:8500/v1/connect/ca/roots?pem=true' >roots.pem
eventually "HTTPS shows the certificate" at token curl -fs --cacert roots.pem https://localhost:8501/v1/status/leader

# Bytes 3 and 1: TLS, then Raft.
jq -r '.Certificate | .PrivateKeyPEM + .CertPEM' "$work/data-jwt/auto-config.json" >stolen.pem
at jwt python3 -c '
import socket, ssl
context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
context.load_verify_locations("consul-agent-ca.pem")
context.load_cert_chain("stolen.pem")
plain = socket.create_connection(("10.0.0.11", 8300))
plain.send(b"\3")
secured = context.wrap_socket(plain, server_hostname="server.dc1.consul")
secured.send(b"\1")
secured.recv(1)'
eventually "it gives no access to Raft" grep -q 'tried to send Raft messages' "$work/server.log"

declare -A before
for host in token jwt; do before[$host]=$(serial_of "$host"); done
echo '{"Provider": "consul", "Config": {"PrivateKeyBits": 384}}' >ca.json
at server consul connect ca set-config -config-file ca.json
for host in token jwt; do eventually "$host has a certificate under the new root" differs "$host" "${before[$host]}"; done

renewed=$(serial_of jwt)
stop server KILL
stop jwt KILL
rm intro.jwt
run jwt -config-file=auto-config.hcl -https-port=8501
eventually "a second start needs no server and no JWT" output "^$renewed$" serial_of jwt
run server "${server[@]}"
for host in token jwt old; do eventually "$host writes after the server's restart" writes "$host"; done
at jwt consul reload
eventually "a reload keeps what the servers gave" output 'acl = enabled' at jwt consul info

at old consul leave
for host in server token jwt; do stop "$host" KILL; done
run_consul server -server -bootstrap -hcl 'ca_file = "consul-agent-ca.pem", cert_file = "dc1-server-consul-0.pem", key_file = "dc1-server-consul-0-key.pem"
  verify_incoming_rpc = true, verify_server_hostname = true, auto_encrypt { allow_tls = true }'
rm -r "$work/data-token"
run token -config-file=auto-encrypt.hcl
eventually "the agent writes through a server of Consul" writes token
