# shellcheck shell=bash
# Sourced after guides.bash by the walk-throughs that run a real Nomad in bridge mode.
# shellcheck disable=SC2154
PATH=$PATH:$root/artifacts/programs/nomad/bin
# Nomad does not start where this is set.
unset AWS_CA_BUNDLE

# Debian's plugins do not know their version, by which Nomad decides whether a node can have a bridge.
mkdir "$work/cni"
for name in bridge firewall host-local loopback portmap; do
  install /dev/stdin "$work/cni/$name" <<END
#!/bin/sh
[ "\$1" = --version ] || exec /usr/lib/cni/$name
echo "CNI $name plugin v1.1.1"
END
done

# start_nomad HOST [CONFIGURATION]: starts a development agent of Nomad on a host, and waits until it can run jobs.
start_nomad() {
  cat >"$work/files/nomad-$1.hcl" <<END
client {
  cni_path          = "$work/cni"
  network_interface = "eth0"
}
${2:-}
END
  at "$1" export TMPDIR=/run
  at "$1" eval "nomad agent -dev -config nomad-$1.hcl >$work/nomad-$1.log 2>&1 &"
  eventually "Nomad has a node" output ready at "$1" nomad node status
}
