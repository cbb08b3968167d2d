#!/usr/bin/env bash
# Follows the guide to external checks. A registration through the HTTP API stands for the registrations of consul-esm, which does not run.
source "$(dirname "$0")/guides.bash"
machines server=10.20.0.1 db=10.20.0.5
start server -dev
on db python3 -m http.server 5432 --directory "$work/files" >"$work/db.log" 2>&1 &
started+=($!)
echo $! >"$work/db.pid"
eventually "the server leads" leader server
eventually "the database listens" on server curl -fsS 10.20.0.5:5432

list_definitions() { follow server $'external-checks\r'; }
list_checks() { at server curl -fsS localhost:8500/v1/health/node/db-external; }
register() { at server curl -fsS -X PUT -d @- localhost:8500/v1/catalog/register; }
resolve() { at server dig @127.0.0.1 -p 8600 +short db.service.consul; }
wait_seconds=30

guide docs/howto/check-external-services.md
output '^External checks: off' list_definitions
follow server 'external-checks -allow' >"$work/printed"
shown 'the servers may probe' "$work/printed"
follow server add-external >"$work/printed"
shown 'Registered the service' "$work/printed"
eventually "the check passes" output '"Status": ?"passing"' list_checks
follow server 'dig @' | tee "$work/printed"
output 'db-external.*passing|passing.*db-external' cat "$work/printed" >/dev/null
output '^10\.20\.0\.5$' cat "$work/printed" >/dev/null
follow server add-external
output '"Status": ?"passing"' list_checks >/dev/null
echo "ok: repeating the command keeps the result"
follow server remove-external
count 0 '^db$' at server praetor catalog services

# Replace consul-esm. The shorter interval only saves time.
at server praetor settings external-checks off
body=$(block '"NodeMeta"')
tr '\r' '\n' <<<"${body#* }" | sed 's/"10s"/"1s"/' | register
register <<<'{"Node": "db-external", "SkipNodeUpdate": true, "Check": {"Name": "externalNodeHealth", "Status": "passing"}}'
output 'db-external.*10\.20\.0\.5:5432' list_definitions
follow server 'external-checks -allow'
eventually "DNS returns the service" output '^10\.20\.0\.5$' resolve
output externalNodeHealth list_checks >/dev/null
follow server catalog/deregister
count 0 externalNodeHealth list_checks >/dev/null
output '"db port"' list_checks >/dev/null
echo "ok: only the check of consul-esm is removed"

stop db TERM
eventually "the check fails without the database" output '"Status": ?"critical"' list_checks
eventually "DNS no longer returns the service" count 0 . resolve
followed
