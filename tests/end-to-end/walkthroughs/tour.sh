#!/usr/bin/env bash
# The tour of README.md, with its own commands.
source "$(dirname "$0")/guides.bash"
machines laptop=10.0.0.11

guide README.md
# These build what the test is given.
for phrase in 'dotnet run' praetor-tour 'docker build'; do not_run "$phrase"; done
ln -s praetor "$work/files/consul"
follow laptop http.server
follow laptop 'agent.log 2>&1 &'$'\r''echo'
output '1 1 9999 ' follow laptop 'until dig'
output '^Value +blue' follow laptop 'kv put'
follow laptop 'kill $(cat web.pid)'
eventually "the service is gone from DNS" count 0 . at laptop dig +short @127.0.0.1 -p 8600 web.service.consul
output '^blue$' follow laptop 'kill -9'
followed
