#!/usr/bin/env bash
# docs/howto/secure-with-acls.md: three servers and a client that are in use, from switching access control on to a lost management token.
source "$(dirname "$0")/lib.sh"
unset CONSUL_HTTP_TOKEN
hosts s1=10.77.8.11 s2=10.77.8.12 s3=10.77.8.13 c1=10.77.8.21
touch "$work/acl.hcl"
agent() {
  local role=(-server -bootstrap-expect=3 -bind="10.77.8.1${1#s}")
  [ "$1" != c1 ] || role=(-bind=10.77.8.21)
  start "$1" -data-dir="$work/$1" -config-file="$work/acl.hcl" -retry-join=10.77.8.1{1,2} -retry-interval=1s "${role[@]}"
}

# as TOKEN COMMAND...: runs a command with the token that is in $work/TOKEN.json.
secret() { jq -r .SecretID "$work/$1.json"; }
accessor() { jq -r .AccessorID "$work/$1.json"; }
as() { CONSUL_HTTP_TOKEN=$(secret "$1") "${@:2}"; }
admin() { as management on "$1" consul "${@:2}"; }
create() { admin s1 acl token create -format=json "${@:2}" >"$work/$1.json"; }
give() { secret "$3" | admin "$1" acl set-agent-token "$2" -; }
fails() { ! "$@"; }
rejected() { output "$1" fails "${@:2}"; }
lookup() { on "${1:-c1}" dig @127.0.0.1 -p 8600 web.service.consul SRV; }
# Only the agent itself writes the metadata of its node, and under "deny" it needs its token for that.
synced() { admin s1 catalog nodes -detailed | grep -E "^$1 .*$2"; }
serves() {
  local host
  for host in s1 s2 s3 c1; do on "$host" consul kv put web/port 8080 || return; done
  output 'SRV.* 8080 ' lookup
}

# roll POLICY: restarts the agents one by one with this default policy. The client caches a token for token_ttl; the default of 30 seconds
# would only make this script wait.
roll() {
  cat >"$work/acl.hcl" <<END
acl {
  enabled                  = true
  default_policy           = "$1"
  enable_token_persistence = true
  token_ttl                = "1s"
}
node_meta { stage = "$1" }
END
  local host
  for host in s1 s2 s3 c1; do
    stop "$host" TERM
    CONSUL_HTTP_TOKEN='' agent "$host"
    eventually "writes and DNS work after $host restarts with $1" serves
  done
}

for host in s1 s2 s3 c1; do agent "$host"; done
eventually "a service registers without access control" on c1 consul services register -name=web -port=8080
eventually "writes and DNS work" serves
roll allow

on s1 consul acl bootstrap -format=json >"$work/management.json"
eventually "a second bootstrap is rejected" rejected 'no longer allowed' on c1 consul acl bootstrap
eventually "the management token sees all members" count 4 alive admin c1 members

for host in s1 s2 s3 c1; do
  create "$host" -node-identity="$host:dc1"
  eventually "$host takes its token" give "$host" agent "$host"
done

admin s1 acl policy create -name=web-config -rules='key_prefix "web/" { policy = "write" }' >/dev/null
create web -service-identity=web -policy-name=web-config
eventually "a service registers with its token" as web on c1 consul services register -name=web -port=8080
create dns -templated-policy=builtin/dns
give c1 dns dns

as web roll deny
eventually "a write without a token is rejected" rejected 'Permission denied' on c1 consul kv put web/port 1
eventually "no node is visible without a token" output '^\[\]$' on c1 curl -sf localhost:8500/v1/catalog/nodes
for host in s1 s2 s3 c1; do eventually "$host updates its node" synced "$host" stage=deny; done
eventually "the service is in the catalog" output '^web$' admin s2 catalog services
eventually "the token registers no other service" rejected 'service:write' as web on c1 consul services register -name=db
eventually "it writes its keys" as web on c1 consul kv put web/port 8080
eventually "explain names the policy" output 'web-config.*decides' as web on c1 consul acl explain -resource=key:web/port -access=write
eventually "and the default policy for other keys" rejected 'default' admin c1 acl explain -accessor-id="$(accessor web)" -resource=key:db/port

eventually "DNS finds nothing without a token" output NXDOMAIN lookup s1
eventually "DNS finds the service with its token" output 'SRV.* 8080 ' lookup
eventually "HTTP does not use that token" output '^\{\}$' on c1 curl -sf localhost:8500/v1/catalog/services

for name in web c1; do admin s1 acl token clone -accessor-id="$(accessor "$name")" -format=json >"$work/$name-new.json"; done
eventually "the service registers with a new token" as web-new on c1 consul services register -name=web -port=8080
give c1 agent c1-new
for name in web c1; do admin s1 acl token delete -accessor-id="$(accessor "$name")"; done
eventually "the servers reject the old token" rejected 'ACL not found' as web on c1 consul kv get web/port
eventually "so does the client" rejected 'ACL not found' as web on c1 consul info
stop c1 TERM
sed -i '/node_meta/s/deny/rotated/' "$work/acl.hcl"
agent c1
eventually "the restarted client has its new token" synced c1 stage=rotated
eventually "and those of the service and of DNS" output 'SRV.* 8080 ' lookup

mv "$work/management.json" "$work/lost.json"
index=$(fails on s1 consul acl bootstrap 2>&1 | grep -oP 'reset index: \K\d+')
leading=s$(on s1 curl -sf localhost:8500/v1/status/leader | grep -oP '\d(?=:8300)')
echo "$index" >"$work/$leading/acl-bootstrap-reset"
on s1 consul acl bootstrap -format=json >"$work/management.json"
eventually "the reset works once" rejected 'reset index' on s1 consul acl bootstrap
eventually "the new management token deletes the lost one" admin s1 acl token delete -accessor-id="$(accessor lost)"
eventually "the lost one is rejected" rejected 'ACL not found' as lost on s2 consul acl token list
eventually "other tokens still work" output '^8080$' as web-new on c1 consul kv get web/port

jq -r .SecretID "$work"/*.json >"$work/secrets"
eventually "no log has a secret" fails grep -Ff "$work/secrets" "$work"/*.log
