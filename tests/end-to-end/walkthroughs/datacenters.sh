#!/usr/bin/env bash
# Three servers in the datacenter BJ and one in SH; each reads and writes in the other.
source "$(dirname "$0")/lib.sh"
hosts bj1=10.77.4.11 bj2=10.77.4.12 bj3=10.77.4.13 sh1=10.77.4.21
start bj1 -server -datacenter=BJ -bootstrap-expect=3 -data-dir="$work/bj1" -bind=10.77.4.11
start bj2 -server -datacenter=BJ -bootstrap-expect=3 -data-dir="$work/bj2" -bind=10.77.4.12 -retry-join=10.77.4.11
start bj3 -server -datacenter=BJ -bootstrap-expect=3 -data-dir="$work/bj3" -bind=10.77.4.13 -retry-join=10.77.4.11
start sh1 -server -datacenter=SH -bootstrap-expect=1 -data-dir="$work/sh1" -bind=10.77.4.21

eventually "join -wan" on sh1 consul join -wan 10.77.4.11
eventually "members -wan" count 4 'alive +server' on bj3 consul members -wan
eventually "both datacenters are known" count 2 '^(bj|sh)$' on bj2 consul catalog datacenters
eventually "a write from BJ to SH" on bj2 consul kv put -datacenter=sh from/bj 1
eventually "SH has it" output '^1$' on sh1 consul kv get from/bj
eventually "a write from SH to BJ" on sh1 consul kv put -datacenter=bj from/sh 2
eventually "BJ has it" output '^2$' on bj3 consul kv get from/sh
eventually "BJ has no key of its own for SH's" output 'No key exists' sh -c "on bj1 consul kv get from/bj || true"
eventually "DNS across" output '^10\.77\.4\.21$' on bj1 dig +short @127.0.0.1 -p 8600 consul.service.sh.consul
stop sh1 KILL
eventually "BJ goes on alone" on bj1 consul kv put alone yes
