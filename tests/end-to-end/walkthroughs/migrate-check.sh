#!/usr/bin/env bash
# `praetor migrate check` against real Consul agents: a plain cluster, and a cluster with ACLs. `eng/setup.sh consul` installs Consul 1.7.3.
# The findings that this version cannot hold are tested in tests/unit/Praetor.Tests/Migration.
source "$(dirname "$0")/guides.bash"
real=${CONSUL_BINARY:-$root/artifacts/programs/consul/bin/consul}
hosts plain=10.77.9.11 secured=10.77.9.12
cd "$work"
management="root-s3cr3t"
for host in plain secured; do
  mkdir "$host.d"
  echo "server = true, bootstrap = true, data_dir = \"$work/$host\", connect { enabled = true }" >"$host.d/server.hcl"
done
cat >secured.d/acl.hcl <<END
acl { enabled = true, default_policy = "deny", tokens { master = "$management", agent = "$management" } }
retry_join = ["provider=digitalocean api_token=cloud-s3cr3t"]
END
for host in plain secured; do
  on "$host" "$real" agent -config-dir="$host.d" >>"$host.log" 2>&1 &
  started+=($!)
done

old() { CONSUL_HTTP_TOKEN=$management on secured "$real" "$@"; }
put() { on "$1" curl -fs -m 30 -H "X-Consul-Token: $management" -X PUT -d "$3" "localhost:8500/v1/$2"; }
# reports HOST EXIT_CODE FINDINGS ARGUMENT...: whether the command has this exit code and exactly these findings, and prints no secret.
reports() {
  local status=0
  on "$1" "$binary" migrate check -format=json "${@:4}" >report.json || status=$?
  cat report.json
  [ "$status" = "$2" ] && ! grep -q s3cr3t report.json &&
    [ "$(jq -r '[.Findings[] | "\(.Severity):\(.Area)"] | unique | join(" ")' report.json)" = "$3" ]
}
names() { jq -e --arg text "$1" 'any(.Findings[]; (.Subject + .Reason) | contains($text))' report.json >/dev/null; }

eventually "the plain cluster takes an intention" on plain "$real" intention create -deny '*' db
put plain agent/service/register '{"Name": "db", "Port": 5432, "Connect": {"SidecarService": {}}}'
put plain config '{"Kind": "service-defaults", "Name": "db", "Protocol": "http"}' >/dev/null
eventually "the sidecar is in the catalog" output db-sidecar-proxy on plain "$real" catalog services
eventually "only the version is reported" reports plain 0 behaves-differently:version plain.d
names "no way back to Consul 1.7.3"
jq -r '.NotCheckable[].Subject' report.json | while read -r subject; do
  grep -qF "| $subject |" "$root/docs/howto/move-from-consul.md" || { echo "The guide has no row for: $subject"; exit 1; }
done

eventually "the secured cluster takes a policy" old acl policy create -name edge -rules 'service "edge" { policy = "write" }'
old acl token create -policy-name edge -description "edge gateway" -secret 5ec5ec5e-0000-4000-8000-000000000001 >/dev/null
put secured agent/service/register '{"Kind": "mesh-gateway", "Name": "edge", "Port": 8443}'
put secured acl/create '{"ID": "legacy-s3cr3t", "Name": "from 1.3", "Type": "client", "Rules": "key \"\" { policy = \"read\" }"}' >/dev/null
eventually "a management token finds what would break" \
  reports secured 3 "behaves-differently:version would-break:acl would-break:catalog would-break:configuration" -token "$management" secured.d
names '"edge gateway"'
names '"from 1.3"'
names "unknown provider digitalocean"

# Consul 1.7.3 responds to these tokens with shorter lists, and does not say so.
unseen=$(printf 'not-checked:%s\n' acl ca catalog config-entries configuration intentions version | paste -sd ' ')
eventually "a weak token gives no clean result" reports secured 2 "$unseen" -token 5ec5ec5e-0000-4000-8000-000000000001
eventually "neither does the anonymous token" reports secured 2 "$unseen"
eventually "an unknown token is a failure to run" reports secured 1 "" -token unknown
