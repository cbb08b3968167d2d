#!/usr/bin/env bash
# The guide to backups, with SeaweedFS as S3: the leader is killed during an upload, the store is away, a disk is full, and all data is lost.
source "$(dirname "$0")/guides.bash"
weed=${PRAETOR_WEED:-$root/artifacts/programs/seaweedfs/bin/weed}
machines s1=10.0.0.11 s2=10.0.0.12 s3=10.0.0.13 store=10.0.0.30
echo '{"identities": [{"name": "a", "credentials": [{"accessKey": "key", "secretKey": "secret"}], "actions": ["Admin", "Read", "Write", "List"]}]}' >"$work/s3.json"
mkdir "$work/weed"

start_store() {
  on store "$weed" server -dir "$work/weed" -ip 10.0.0.30 -master.volumeSizeLimitMB 256 -volume.max 30 -s3 -s3.config "$work/s3.json" >>"$work/store.log" 2>&1 &
  started+=($!)
  echo $! >"$work/store.pid"
}
s3() { on store curl -fsS --aws-sigv4 aws:amz:eu-west-1:s3 --user key:secret -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "${@:2}" "http://10.0.0.30:8333/backups$1"; }
reach='-aws-s3-endpoint http://10.0.0.30:8333 -aws-s3-force-path-style -aws-access-key-id key -aws-secret-access-key secret'
# shellcheck disable=SC2086
list() { on store consul snapshot list $reach s3://backups/dc1; }
last() { at "$1" consul kv get consul-snapshot/last-backup; }
is_newer() { [ "$(last "$1")" != "$2" ] && last "$1"; }
voters() { count 3 ' true ' at "$1" consul operator raft list-peers; }

start_store
eventually "the bucket is made" s3 "" -X PUT
guide deploy/README.md
follow "s1 s2 s3" useradd
eventually "three servers vote" voters s1
at s1 consul kv put KEY kept
# 20 MB that do not compress: three parts.
for n in {1..40}; do head -c 500000 /dev/urandom | on s1 consul kv put "large/$n" - >/dev/null; done

guide docs/howto/take-backups.md
follow "s1 s2 s3" access_key_id 's/"AKIA.*"/"key"/; s/"SECRET"/"secret"/'
for host in s1 s2 s3; do
  follow "$host" 'systemctl restart'
  eventually "$host is back" voters "$host"
done
follow s2 'settings backups -' 's/1h/5s/; s/retain 30/retain 3/; s|-aws-s3-region|-aws-s3-endpoint http://10.0.0.30:8333 -aws-s3-force-path-style &|'
not_run 'settings backups /var' # packages-to-mesh.sh runs this command.
not_run 'backup-encryption on'  # This cluster has no recovery key.
eventually "three backups are kept" count 3 '^s3://backups/dc1/consul-' list
follow s2 'kv get consul-snapshot'
eventually "they are encrypted" output '[Ee]ncryption: AES256' s3 "/dc1/$(list | awk 'END { sub(".*/", "", $1); print $1 }')" -I
eventually "a follower reports their age" output 'praetor.backup.age","Value":(0\.0*)?[1-9]' at s2 curl -s localhost:8500/v1/agent/metrics

ip netns exec "$prefix-bridge" tc qdisc add dev store root tbf rate 4mbit burst 32k latency 1s
eventually "an upload is under way" output UploadId s3 '?uploads='
leader=$(at s1 consul operator raft list-peers | awk '$4 == "leader" { print $1 }')
other=$([ "$leader" = s1 ] && echo s2 || echo s1)
before=$(last "$other")
at "$leader" sh -c 'kill -9 $(cat /run/consul.pid)'
ip netns exec "$prefix-bridge" tc qdisc del dev store root
eventually "the next leader takes a backup" is_newer "$other" "$before"
eventually "the parts of the killed upload are gone" count 0 UploadId s3 '?uploads='
at "$leader" systemctl start consul

stop store KILL
eventually "the leader says that the store is away" grep -q 'The backup has failed: s3://backups/dc1/.*refused' "$work"/s?.log
before=$(last "$other")
start_store
eventually "backups go on when it is back" is_newer "$other" "$before"

follow s1 'snapshot agent'
output '^-rw------- ' at s1 ls -l /var/lib/consul-backups
at s1 sh -c 'mkdir /opt/small && mount -t tmpfs -o size=30m tmpfs /opt/small'
at s1 consul snapshot agent -interval 0 -retain 1 -local-path /opt/small
kept=$(at s1 ls /opt/small)
fails at s1 consul snapshot agent -interval 0 -retain 1 -local-path /opt/small
[ "$(at s1 ls /opt/small)" = "$kept" ]
echo "ok: a full disk leaves the old backup, and nothing else"

for host in s1 s2 s3; do at "$host" systemctl stop consul; done
for host in s1 s2 s3; do at "$host" sh -c 'rm -r /opt/consul/*'; done
for host in s1 s2 s3; do at "$host" systemctl start consul; done
eventually "three empty servers vote" voters s1
newest=$(follow_in restore-a-backup s3 'snapshot list' "s|-aws-s3-region|$reach &|" | awk 'END { print $1 }')
follow_in restore-a-backup s3 'restore -force' "s|-force|& $reach -aws-s3-region eu-west-1|; s|\$BACKUP|$newest|"
eventually "the key is restored" output '^kept$' at s1 consul kv get KEY
count 40 large/ at s1 consul kv get -keys large/ >/dev/null
followed
