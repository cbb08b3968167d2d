#!/usr/bin/env bash
# The very commands of the guides to recovering and to moving. Praetor stands for Consul here; conversion.sh and recover.sh prove more about the outcome.
source "$(dirname "$0")/guides.bash"
machines s1=10.0.0.11 s2=10.0.0.12 s3=10.0.0.13 c1=10.0.0.21
voters() { count "$1" ' true ' at s1 consul operator raft list-peers; }
kept() { output '^kept$' at "$1" consul kv get KEY; }

guide deploy/README.md
follow "s1 s2 s3" useradd
follow c1 useradd 's/server.hcl/client.hcl/'
eventually "a key is written" at s1 consul kv put KEY kept
eventually "three servers vote" voters 3

guide docs/howto/move-from-consul.md
follow s1 'migrate check'
follow s1 'snapshot inspect'
follow c1 'for the way back'
eventually "the moved client agent responds" kept c1
follow s3 'wait until this server is a voter'
eventually "the moved server votes" voters 3
follow s1 downgrade-check
followed

guide docs/howto/recover-a-cluster.md
follow s2 'kv get -stale'
follow s2 'sh praetor operator raft list-peers -stale'
follow s2 'snapshot save -stale'
follow s2 'rm -rf /opt/consul/raft'
eventually "the server without data votes again" output "$(at s2 cat /opt/consul/node-id) .* true " at s1 consul operator raft list-peers
at s1 consul snapshot save backup.snap

for host in s1 s2 s3; do at "$host" systemctl stop consul; done
follow "s1 s2" peers.json "s/befd5a4f[^\"]*/$(at s1 cat /opt/consul/node-id)/; s/ca7e2523[^\"]*/$(at s2 cat /opt/consul/node-id)/"
for host in s1 s2; do at "$host" systemctl start consul; done
eventually "two servers go on alone" voters 2
eventually "they have the key" kept s1

for host in s1 s2; do at "$host" systemctl stop consul; done
for host in s1 s2 s3; do at "$host" rm -r /opt/consul/{raft,serf,node-id}; done
for host in s1 s2 s3; do at "$host" systemctl start consul; done
eventually "three empty servers vote" voters 3
follow_in restore-a-backup s2 'restore -force' 's/.BACKUP/backup.snap/'
eventually "the key is restored" kept s3
not_run accept-data-loss # It takes a damaged log, as the tests of Praetor.Consensus make one.
followed
