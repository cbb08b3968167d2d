#!/usr/bin/env bash
# The guides to the mesh's CA and to intentions, under traffic: web reaches db through two proxies of Consul, and
# Traefik reaches db by itself. Each request is a new handshake, and none may fail while the root changes. `eng/setup.sh
# mesh` installs the programs.
source "$(dirname "$0")/guides.bash"
programs=$root/artifacts/programs
PATH=$PATH:$programs/vault/bin:$programs/traefik/bin
machines server=10.0.0.11 front=10.0.0.21 back=10.0.0.22 far=10.0.0.31
cd "$work/files"
api() { on "$1" curl -fs "localhost:8500/v1/$2"; }
# daemon HOST NAME COMMAND...: runs a program until the test ends.
daemon() {
  on "$1" "${@:3}" >"$work/$2.log" 2>&1 &
  started+=($!)
  disown
}
by_proxy() { on front curl -fs -m 10 -o /dev/null localhost:9191/ping; }
by_traefik() { on front curl -fs -m 10 -o /dev/null -H 'Host: db' localhost:8000/ping; }

# Vault has TLS of its own CA, so that CAFile counts.
daemon server vault vault server -dev-tls -dev-tls-cert-dir=. -dev-listen-address=0.0.0.0:8200 -dev-tls-san=127.0.0.1 -dev-root-token-id=root -dev-no-store-token
at server export VAULT_ADDR=https://127.0.0.1:8200 VAULT_TOKEN=root VAULT_CACERT="$PWD/vault-ca.pem"

guide docs/howto/run-the-mesh-ca.md
follow front '# leaf-watch.hcl'
follow server '# vault-login.hcl' "s#vault.example#127.0.0.1#; s#/etc/consul.d#$PWD#g; s#auth_method#cert_file = \"$PWD/client.pem\", key_file = \"$PWD/client.key\", &#"
openssl req -x509 -newkey rsa:2048 -nodes -keyout client.key -subj /CN=server -out client.pem 2>/dev/null
guide docs/howto/allow-and-deny-with-intentions.md
follow server '# intentions.hcl'
cat >front.hcl <<'END'
service { name = "web", port = 8080, connect { sidecar_service { proxy { upstreams = [{ destination_name = "db", local_bind_port = 9191 }] } } } }
END
cat >back.hcl <<'END'
service { name = "db", port = 8080, tags = ["traefik.enable=true"], connect { sidecar_service { checks = [{ name = "up", tcp = "127.0.0.1:21000", interval = "1s" }] } } }
END
common=(-config-file=intentions.hcl -retry-join=10.0.0.11 -retry-interval=1s)
start server "${common[@]}" -data-dir="$work/data-server" -server -bootstrap -config-file=vault-login.hcl
start front "${common[@]}" -data-dir="$work/data-front" -config-file=front.hcl -config-file=leaf-watch.hcl
start back "${common[@]}" -data-dir="$work/data-back" -config-file=back.hcl
eventually "both sidecars are registered" output 'db-sidecar-proxy.*web-sidecar-proxy' api front catalog/services
# Consul's proxy agrees on HTTP/2 with Traefik, so db must speak both versions. Another Traefik does, and ends each connection after one request.
daemon back db traefik --ping --global.checknewversion=false --entrypoints.traefik.address=127.0.0.1:8080 --entrypoints.traefik.transport.keepalivemaxrequests=1
daemon back db-proxy "$programs/consul/bin/consul" connect proxy -sidecar-for db
daemon front web-proxy "$programs/consul/bin/consul" connect proxy -sidecar-for web
daemon front traefik traefik --entrypoints.web.address=:8000 --global.checknewversion=false --providers.consulcatalog.exposedbydefault=false \
  --providers.consulcatalog.connectaware --providers.consulcatalog.connectbydefault --providers.consulcatalog.refreshinterval=1s

follow front '# db.hcl'
follow front 'praetor config write'
eventually "web reaches db" by_proxy
eventually "check says so" output Allowed follow front 'intention check'
eventually "so does the agent of db" output '"Authorized":true' follow back 'connect/authorize'
eventually "db rejects Traefik" output 502 at front curl -s -w '%{http_code}' -H 'Host: db' localhost:8000
follow front '# db.hcl' 's/"web"/"traefik"/'
follow front 'praetor config write'
eventually "Traefik reaches db" by_traefik
eventually "the intention cuts web off" fails by_proxy
follow front '# db.hcl' 's/"deny"/"allow"/'
follow front 'praetor config write'
eventually "web reaches db again" by_proxy
followed

touch "$work/requests"
while [ ! -e "$work/done" ] && [ -d "$work" ]; do
  for way in by_proxy by_traefik; do if "$way"; then echo ok; else echo "$way failed"; fi; done >>"$work/requests"
done &
traffic=$!
started+=("$traffic")
has_lines() { [ "$(wc -l <"$work/requests")" -ge "$1" ]; }
some_traffic() { eventually "requests pass" has_lines $(($(wc -l <"$work/requests") + 10)); }
signing_key() { api server connect/ca/roots | jq -r '.Roots[] | select(.Active).SigningKeyID'; }
is_current() { openssl x509 -noout -ext authorityKeyIdentifier | grep -qi "$(signing_key)"; }
has_current_leaf() { api "$1" "agent/connect/ca/leaf/$2" | jq -r .CertPEM | is_current; }
is_watched() { is_current <watched.pem; }
# changed WHAT COMMAND...: another key signs after the command. The services get their new leaves one after another, with traffic in between.
changed() {
  local before service
  before=$(signing_key)
  "${@:2}"
  [ "$(signing_key)" != "$before" ]
  for service in front:web back:db front:traefik; do
    eventually "$1: ${service#*:} has a new leaf" has_current_leaf "${service%:*}" "${service#*:}"
    some_traffic
  done
  eventually "$1: the watch has the new leaf" is_watched
}

guide docs/howto/run-the-mesh-ca.md
eventually "a leaf is valid" output 'web.pem: OK' follow front 'openssl verify'
follow server 'LeafCertTTL'
changed "rotation" follow server 'ca rotate'
eventually "Vault runs" at server vault status
follow server '# mesh-policy.hcl'
changed "to Vault" follow server 'vault policy write'

at server vault auth enable approle
at server vault write auth/approle/role/mesh token_policies=mesh token_ttl=8s token_max_ttl=20s
at server vault read -field=role_id auth/approle/role/mesh/role-id >role-id
at server vault write -f -field=secret_id auth/approle/role/mesh/secret-id >secret-id
login() {
  jq --arg role "$PWD/$1" --arg secret "$PWD/secret-id" \
    'del(.Config.Token) | .Config.AuthMethod = {Type: "approle", Params: {role_id_file_path: $role, secret_id_file_path: $secret}}' vault.json >login.json
  at server consul connect ca set-config -config-file login.json
}
eventually "a file that the server does not name is not sent" output connect.ca_config fails login client.key
at server vault audit enable file file_path="$PWD/audit.json"
login role-id
asked() { [ "$(grep -c "path.:.$2.*type.:.request" audit.json)" -ge "$1" ]; }
eventually "the leader renews its token" asked 2 auth/token/renew-self
eventually "it logs in again before that ends" asked 2 auth/approle/login
fails grep 'could not' "$work/server.log"
at server consul snapshot save in-vault.snap
vault_key=$(signing_key)
changed "back from Vault" follow server 'built-in.json'
eventually "the intermediate's mount is deleted" count 0 mesh-dc1 at server vault secrets list
followed

touch "$work/done"
wait "$traffic"
sort "$work/requests" | uniq -c
fails grep -q failed "$work/requests"

at server consul snapshot restore in-vault.snap
has_new_intermediate() { api server connect/ca/roots | jq -e --arg old "$vault_key" '.Roots[] | select(.Active) | .SigningKeyID != $old and .Name == "Vault CA Primary Cert"'; }
eventually "after a restore Vault has a new intermediate" has_new_intermediate
eventually "the leaf of web follows by itself" is_watched
eventually "web reaches db after the restore" by_proxy

# The mount of the root has a certificate under a root whose key is not in Vault.
at server vault secrets enable -path=company -max-lease-ttl=87600h pki
at server vault write -field=csr company/intermediate/generate/internal common_name=company key_type=ec >company.csr
at server vault secrets enable -path=outside -max-lease-ttl=87600h pki
at server vault write -field=certificate outside/root/generate/internal common_name=outside ttl=87600h >outside.pem
at server vault write -field=certificate outside/root/sign-intermediate csr=@company.csr common_name=company ttl=20000h format=pem_bundle >company.pem
at server vault secrets disable outside
(echo; cat outside.pem) >>company.pem
at server vault write company/intermediate/set-signed certificate=@company.pem >/dev/null
# This time the server logs in with a certificate.
at server vault auth enable cert
echo 'path "*" { capabilities = ["create", "read", "update", "delete"] }' | at server vault policy write all -
at server vault write auth/cert/certs/mesh certificate=@client.pem token_policies=all
jq --arg files "$PWD" 'del(.Config.Token) | .Config += {RootPKIPath: "company", AuthMethod: {Type: "cert"}, TLSServerName: "localhost",
  CertFile: "\($files)/client.pem", KeyFile: "\($files)/client.key"}' vault.json >company.json
at server consul connect ca set-config -force-without-cross-signing -config-file company.json
eventually "web has a leaf under the outside root" has_current_leaf front web
eventually "it is valid there" output 'web.pem: OK' follow front 'openssl verify' 's/-CAfile roots.pem -untrusted web.pem/-CAfile outside.pem -untrusted roots.pem/'

# A second datacenter keeps the key of its own intermediate in Vault, and changes to the built-in provider.
cat >far.hcl <<END
datacenter = "dc2", primary_datacenter = "dc1", retry_join_wan = ["10.0.0.11"]
connect {
  ca_provider = "vault"
  ca_config { address = "https://10.0.0.11:8200", tls_skip_verify = true, token = "root", root_pki_path = "unused", intermediate_pki_path = "mesh-dc2" }
}
END
start far -data-dir="$work/data-far" -server -bootstrap -config-file=far.hcl
is_valid_far() { follow far 'openssl verify' && cmp <(openssl x509 -in roots.pem) <(openssl x509 -in company.pem); }
eventually "it signs under the same root" is_valid_far
at far consul connect ca set-config -config-file built-in.json
eventually "its mount is deleted" count 0 mesh-dc2 at server vault secrets list
eventually "it still signs" is_valid_far
