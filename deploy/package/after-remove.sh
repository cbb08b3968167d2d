#!/bin/sh
# Runs after the files of the package are gone (dpkg's postrm). The data of the agent stays in /opt/consul.
set -e

if [ -d /run/systemd/system ]; then
  systemctl daemon-reload
fi
if [ "$1" = purge ]; then
  rm -f /etc/consul.d/consul.hcl
  rmdir /etc/consul.d /etc/consul-proxy /var/backups/consul 2>/dev/null || true
fi
