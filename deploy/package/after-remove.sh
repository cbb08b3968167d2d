#!/bin/sh
# Runs after the files of the package are gone (dpkg's postrm).
set -e

if [ -d /run/systemd/system ]; then
  systemctl daemon-reload
fi
if [ "$1" = purge ]; then
  rm -f /etc/consul.d/consul.hcl
  # The package did not create the other files, and they may be the only copy of a cluster's keys and data.
  for directory in /etc/consul.d /etc/consul-proxy /opt/consul /var/backups/consul; do
    if [ -d "$directory" ] && ! rmdir "$directory" 2>/dev/null; then
      echo "Kept $directory, which may contain private keys, ACL tokens or data. Delete it if you no longer need it."
    fi
  done
fi
