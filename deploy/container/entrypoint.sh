#!/bin/sh
# The image's entry point: `agent …` gets the image's folders and the interfaces that the environment names; other commands of consul
# run as they are, and so does every other program.
set -eu

# Process 1 must collect the processes that a check's command leaves behind. tini is started here and not by the
# Dockerfile, because Consul's Helm chart replaces the image's entry point and then calls this script.
[ $$ != 1 ] || exec tini -- "$0" "$@"

data=${CONSUL_DATA_DIR:-/consul/data}
config=${CONSUL_CONFIG_DIR:-/consul/config}

# Options alone are meant for the agent.
case "${1:-}" in
-*) set -- agent "$@" ;;
esac

if [ "${1:-}" = agent ]; then
  shift
  if [ -n "${CONSUL_LOCAL_CONFIG:-}" ]; then
    printf '%s\n' "$CONSUL_LOCAL_CONFIG" >"$config/local.json"
  fi
  # What the command line says comes last, and wins.
  if [ -n "${CONSUL_CLIENT_INTERFACE:-}" ]; then
    set -- "-client={{ GetInterfaceIP \"$CONSUL_CLIENT_INTERFACE\" }}" "$@"
  fi
  if [ -n "${CONSUL_BIND_INTERFACE:-}" ]; then
    set -- "-bind={{ GetInterfaceIP \"$CONSUL_BIND_INTERFACE\" }}" "$@"
  fi
  set -- consul agent "-data-dir=$data" "-config-dir=$config" "$@"

  # A mounted folder may belong to root. CONSUL_DISABLE_PERM_MGMT leaves owners and user as they are.
  if [ "$(id -u)" = 0 ] && [ -z "${CONSUL_DISABLE_PERM_MGMT+set}" ]; then
    for directory in "$data" "$config"; do
      # The owner of a read-only mount cannot be changed.
      [ ! -w "$directory" ] || chown consul:consul "$directory"
    done
    if [ -n "${CONSUL_ALLOW_PRIVILEGED_PORTS+set}" ]; then
      set -- --inh-caps=+net_bind_service --ambient-caps=+net_bind_service "$@"
    fi
    exec setpriv --reuid=consul --regid=consul --clear-groups "$@"
  fi
  exec "$@"
fi

# A command of consul comes before a program of the same name, such as join.
status=0
consul "${1:-version}" -help >/dev/null 2>&1 </dev/null || status=$?
[ "$status" = 127 ] || set -- consul "$@"
exec "$@"
