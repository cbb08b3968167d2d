#!/usr/bin/env bash
# The guide to peering, with a server for each cluster. Its commands in west go to a client agent.
source "$(dirname "$0")/guides.bash"
machines east=10.0.0.11 server=10.0.0.21 west=10.0.0.22
cd "$work/files"

guide docs/howto/peer-two-clusters.md
follow east '# peering.hcl'
echo 'service { name = "db", address = "10.0.0.99", port = 5432 }' >db.hcl
start_east() { start east -data-dir="$work/data-$1" -server -bootstrap -datacenter=east -config-file=peering.hcl -config-file=db.hcl; }
start_east east
start server -data-dir="$work/data-server" -server -bootstrap -datacenter=west
start west -data-dir="$work/data-west" -datacenter=west -retry-join=10.0.0.21 -retry-interval=1s
eventually "west has a leader" at west consul catalog services
eventually "east generates a token" follow east 'generate-token'
follow west 'peering establish'
for host in east west; do eventually "$host is connected" output ACTIVE follow "$host" 'peering list'; done
eventually "the token works only once" output 'a new peering token must be generated' fails follow west 'peering establish'

follow east 'services export'
eventually "east has sent db" output '^db$' follow east 'peering exported-services'
eventually "west finds db" count 2 10.0.0.99 follow west 'peer=east' 's/^curl.*/& \&\& echo/'

stop east KILL
eventually "west says since when" output 'Failing Since: 20' follow west 'peering read'
eventually "and why" output 'Failure: .*10.0.0.11:8503.*refused' follow west 'peering read'
start_east stranger
eventually "it names a certificate of another cluster" output 'Failure: .*10.0.0.11:8503.*x509' follow west 'peering read'
stop east KILL
start_east east
at west consul snapshot save before.snap
eventually "a new token rotates the secret" follow east 'generate-token'
follow west 'peering establish'
eventually "west is connected again" output 'State: +ACTIVE' follow west 'peering read'
at west consul snapshot restore before.snap
stop east KILL
start_east east
eventually "the old secret is rejected" output 'Failure: .*invalid peering stream secret' follow west 'peering read'
follow east 'generate-token'
follow west 'peering establish'
eventually "a new token repairs that" output 'State: +ACTIVE' follow west 'peering read'

follow east 'peering delete'
eventually "east has no peering" output 'no peering' follow east 'peering list'
eventually "west is told" output TERMINATED follow west 'peering list'
eventually "west has lost db" count 0 10.0.0.99 follow west 'peer=east'
followed
