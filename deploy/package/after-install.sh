#!/bin/sh
# Runs after the files of the package are there, also after an upgrade (dpkg's postinst, rpm's %post).
set -e

if ! id consul >/dev/null 2>&1; then
  useradd --system --user-group --home-dir /etc/consul.d --no-create-home --shell /bin/false consul
fi
install -d -m 0750 -o consul -g consul /etc/consul.d
install -d -m 0750 -o consul -g consul /opt/consul
# For `praetor settings backups`. It is outside the data directory, which a recovery may delete.
install -d -m 0700 -o consul -g consul /var/backups/consul

# No configuration file of the package: a machine that ran Consul has this file already, and keeps it.
if [ ! -e /etc/consul.d/consul.hcl ]; then
  install -m 0640 -o consul -g consul /usr/share/praetor/consul.hcl /etc/consul.d/consul.hcl
fi

if [ -d /run/systemd/system ]; then
  systemctl daemon-reload
  if systemctl --quiet is-active consul; then
    # All servers of a cluster may be upgraded at the same moment: the restart is left to the operator.
    echo "The agent still runs the old version. When the cluster is healthy: systemctl restart consul"
    echo "Then upgrade the sidecars and gateways of this host: praetor services upgrade-proxies"
  fi
fi
