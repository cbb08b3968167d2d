#!/usr/bin/env bash
# Three servers and a client agent are installed, secured, monitored and upgraded with the very commands of the guides.
source "$(dirname "$0")/guides.bash"
machines s1=10.0.0.11 s2=10.0.0.12 s3=10.0.0.13 c1=10.0.0.21
servers="s1 s2 s3"
all="$servers c1"

# s1 is also the operator's host, and the only one whose shell gets the management token.
healthy() { count 4 alive at s1 consul members && output 'Failure Tolerance: +1' at s1 consul operator autopilot state; }
restart() { for host in $all; do at "$host" systemctl restart consul; done; }
roll() {
  for host in $all; do
    follow "$host" "$@"
    eventually "the cluster is healthy after the restart of $host" healthy
  done
}

guide deploy/README.md
follow "$servers" useradd
follow c1 useradd 's/server.hcl/client.hcl/'
# Only so that the test waits less after each restart.
eventually "autopilot is configured" at s1 consul operator autopilot set-config -server-stabilization-time=1s
eventually "the cluster is healthy" healthy

guide docs/howto/encrypt-gossip.md
follow s1 'umask 077'
follow "$all" 'gossip.hcl /etc/consul.d/'
roll 'encrypt_verify_outgoing = false'
roll "/outgoing/d"
roll 'rm /etc/consul.d/gossip-stage.hcl'
eventually "all members have the key" output '\[4/4\]' follow s1 'keyring -list'
old=$(cut -d'"' -f2 "$work/files/gossip.hcl")
follow s1 'keyring -rotate'
echo "encrypt = $(at s1 grep -o '".*"' /opt/consul/serf/local.keyring)" >"$work/files/gossip.hcl"
eventually "the old key is gone" count 0 "${old//+/.}" at s1 consul keyring -list
follow "$all" 'gossip.hcl /etc/consul.d/'
followed

guide docs/howto/run-with-tls.md
follow s1 'tls ca create'
follow "$servers" 'install -d /etc/consul.d/tls'
follow c1 'install -d /etc/consul.d/tls' 's/-server-/-client-/'
follow "$all" '# /etc/consul.d/tls.hcl'
restart
follow "$all" 'export CONSUL_HTTP_ADDR'
eventually "the cluster is healthy with TLS" healthy
eventually "the plain port is closed" fails at c1 curl -s localhost:8500
follow s1 '-additional-dnsname'
eventually "that certificate has the name" output 'DNS:consul.example.com' follow s1 'openssl x509' 's|/etc/consul.d/tls/agent.pem|dc1-server-consul-1.pem|'
followed

guide docs/howto/secure-with-acls.md
follow "$all" '# /etc/consul.d/acl.hcl'
restart
eventually "there is a leader" output 8300 at s1 curl -s --cacert /etc/consul.d/tls/ca.pem https://localhost:8501/v1/status/leader
follow s1 '> management.json'
for name in $all; do
  follow s1 '-node-identity' "s/c1/$name/g"
  follow "$name" 'c1-token.hcl /etc' 's/c1/HOST/'
done
follow s1 '-service-identity web'
at c1 export "WEB_SECRET=$(at s1 printenv WEB_SECRET)"
follow c1 'services register'
follow s1 builtin/dns
follow "$all" 'dns-token.hcl /etc'
eventually "the client agent, without the management token, is in the catalog" output '^c1 ' at s1 consul catalog nodes
eventually "DNS finds the service" output '^10.0.0.21$' at c1 dig +short @127.0.0.1 -p 8600 web.service.consul
eventually "a write without a token is rejected" output 'Permission denied' fails at c1 consul kv put web/port 1
follow c1 '-resource key:web/port'
follow s1 '-resource service:db' "s/3f1c/$(jq -r .AccessorID "$work/files/management.json")/"
followed

guide deploy/README.md
for phrase in 'skopeo copy' 'docker compose'; do not_run "$phrase"; done # They need a container engine.
for host in $all; do at "$host" rm /etc/consul.d/{tls,acl}.hcl; done
roll secure.hcl
eventually "secure.hcl rejects the write too" output 'Permission denied' fails at c1 consul kv put web/port 1
for phrase in 'makes artifacts/publish/praetor' 'sh systemctl daemon-reload' 'docker build'; do not_run "$phrase"; done # See its "What is tested".
followed

guide docs/howto/keep-an-audit-log.md
follow s2 '# /etc/consul.d/audit.hcl'
follow s2 'install -d'
fails at s2 consul kv delete audited
eventually "the audit log has the request" at s2 grep /v1/kv/audited /var/log/praetor/audit.json
eventually "the cluster is healthy" healthy
followed

guide docs/howto/resolve-consul-names.md
not_run 'resolver enable' # packages-to-mesh.sh runs these two commands.
not_run 'resolver disable'
follow c1 '# /etc/dnsmasq.d/consul.conf'
eventually "the service is back in DNS" output '^10.0.0.21$' at c1 dig +short @127.0.0.1 -p 8600 web.service.consul
output '^10.0.0.21 ' follow c1 'getent hosts'
followed

guide docs/howto/upgrade-a-cluster.md
follow s1 'snapshot save before.snap'
for phrase in 'apt-get install' upgrade-proxies; do not_run "$phrase"; done # packages/runbook.sh runs these commands.
for host in $all; do
  follow "$host" 'install -m 0755'
  eventually "the cluster is healthy after the upgrade of $host" healthy
done
followed

guide docs/howto/monitor-with-prometheus.md
follow "$all" '# /etc/consul.d/metrics.hcl'
restart
eventually "the cluster is healthy" healthy
follow s1 'policy create'
follow c1 '# /etc/prometheus/prometheus.yml' 's/servers-ca.pem/consul-agent-ca.pem, server_name: localhost/'
at c1 cp "$root/deploy/prometheus/alerts.yml" praetor-alerts.yml
follow c1 'restart prometheus' 's/servers-ca/consul-agent-ca/'
eventually "Prometheus reads both jobs of the three servers" count 6 '=> 1 ' follow c1 'promtool query'
followed
