#!/usr/bin/env bash
# Follows the installation guide from the files of a release to a secured cluster, on three fresh Debian hosts.
# Usage: install-guide.sh RELEASE_DIRECTORY. The stage `release` runs it.
source "$(dirname "$0")/systemd.bash"
release=${1:?usage: install-guide.sh RELEASE_DIRECTORY}
rm -r "$work"/files/*
cp "$release"/{SHA256SUMS,*_amd64.deb,*_linux_amd64.tar.gz} "$work/files/"
boot s1=10.0.0.11 s2=10.0.0.12 s3=10.0.0.13
check "the hosts have no .NET" fails at s1 command -v dotnet

guide docs/get-started/install.md
follow "s1 s2 s3" sha256sum
follow "s1 s2 s3" 'apt-get install' 's/install/install -y -qq/' >/dev/null
follow s1 'praetor init' >"$work/init"
follow "s2 s3" 'praetor join' "s/\$SERVER_TOKEN/$(grep -o 'praetor1+server.*' "$work/init")/"
check "the cluster is healthy" eventually status output 'all 3 voters' \
  follow s1 'praetor status' "s/\$MANAGEMENT_TOKEN/$(sed -n 's/.*CONSUL_HTTP_TOKEN=//p' "$work/init")/"
check "a write with the token succeeds" at s1 praetor kv put key value
check "a write without a token is denied" output 'Permission denied' fails at s2 praetor kv put key value
check "gossip is encrypted" output 'encrypted = true' at s1 praetor info
check "another server serves the entry over HTTPS" output '^value$' \
  at s1 praetor kv get -http-addr https://10.0.0.13:8501 -ca-file /etc/consul.d/tls/servers-ca.pem key

follow s3 'tar -x'
follow s3 'ln -s'
check "the archive's executable runs" output 'Revision praetor-' at s3 /usr/local/bin/consul version
follow s3 'praetor version' >/dev/null
# These commands need a key, a container engine or the source code.
for phrase in cosign 'podman load' eng/run.sh eng/publish.sh; do not_run "$phrase"; done
check "all other commands of the guide were run" followed
report
