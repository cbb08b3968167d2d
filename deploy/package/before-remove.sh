#!/bin/sh
# Runs before the files of the package go (dpkg's prerm, rpm's %preun). Both call it also before an upgrade, with another argument.
set -e

case "$1" in
  remove | 0)
    if [ -d /run/systemd/system ]; then
      systemctl stop 'consul-sidecar@*' 'consul-gateway@*' || true
      systemctl --quiet disable --now consul || true
    fi
    ;;
esac
