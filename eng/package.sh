#!/usr/bin/env bash
# Makes a .deb and an .rpm package of each executable. Needs dpkg-deb, and rpmbuild (Debian's package rpm).
#
#   eng/package.sh OUTDIR AMD64_BINARY [ARM64_BINARY]
#
# The packages include THIRD-PARTY-NOTICES.txt if it lies beside the executable, where eng/release.sh puts it.
set -euo pipefail
usage="usage: eng/package.sh OUTDIR AMD64_BINARY [ARM64_BINARY]"
out=$(realpath -m "${1:?$usage}")
amd64=$(realpath "${2:?$usage}")
arm64=${3:+$(realpath "$3")}
cd "$(dirname "$0")/.."
version=$(eng/version.sh)
# For dpkg and rpm, 1.0.0~rc.1 is older than 1.0.0. The names of the files keep the hyphen, because GitHub replaces a tilde.
package_version=${version//-/\~}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
umask 022
files=$work/files
share=$files/usr/share

add_common_files() {
  install -D -m 0644 -t "$files/usr/lib/systemd/system" deploy/systemd/*.service
  install -D -m 0644 -t "$share/praetor" deploy/package/{consul.hcl,after-install.sh,before-remove.sh}
  install -m 0644 deploy/prometheus/alerts.yml "$share/praetor/praetor-alerts.yml"
  install -m 0644 deploy/grafana/praetor.json "$share/praetor/praetor-dashboard.json"
  install -D -m 0644 LICENSE "$share/doc/praetor/copyright"
  # Log lines and `praetor status` refer to pages by their paths, such as docs/howto/recover-a-cluster.md.
  cp -r --no-preserve=mode docs "$share/doc/praetor/"
  eng/man.sh "$amd64" "$share/man/man1"
  ln -s praetor.1.gz "$share/man/man1/consul.1.gz"
  mkdir -p "$files/usr/bin" "$share/bash-completion/completions"
  ln -s praetor "$files/usr/bin/consul"
  for name in consul praetor; do
    echo "complete -o default -C /usr/bin/praetor $name" >"$share/bash-completion/completions/$name"
  done
}

# make_deb ARCHITECTURE
make_deb() {
  install -D -m 0755 deploy/package/after-install.sh "$files/DEBIAN/postinst"
  install -m 0755 deploy/package/before-remove.sh "$files/DEBIAN/prerm"
  install -m 0755 deploy/package/after-remove.sh "$files/DEBIAN/postrm"
  cat >"$files/DEBIAN/control" <<CONTROL
Package: praetor
Version: $package_version
Architecture: $1
Maintainer: The Praetor project
Installed-Size: $(du -sk "$files/usr" | cut -f1)
Depends: libc6 (>= 2.34), libssl3 | libssl3t64 | libssl1.1, passwd
Provides: consul
Conflicts: consul
Replaces: consul
Section: net
Priority: optional
Description: service discovery, health checks and a key/value store
 Speaks Consul's interfaces: tools, clients and configuration files made for
 Consul work unchanged.
CONTROL
  dpkg-deb --root-owner-group -Zgzip -z6 --build "$files" "$out/praetor_${version}_$1.deb" >/dev/null
  rm -r "$files/DEBIAN"
}

# make_rpm ARCHITECTURE
make_rpm() {
  rpmbuild -bb --quiet --target "$1" --define "_topdir $work/rpm" --define "_rpmdir $out" \
    --define "_rpmfilename praetor-$version-1.$1.rpm" --define "_binary_payload w6.gzdio" \
    --define "praetor_version $package_version" --define "praetor_files $files" deploy/package/praetor.spec
}

# make_packages BINARY DEB_ARCHITECTURE RPM_ARCHITECTURE
make_packages() {
  local notices=${1%/*}/THIRD-PARTY-NOTICES.txt
  install -m 0755 "$1" "$files/usr/bin/praetor"
  [ ! -e "$notices" ] || install -m 0644 "$notices" "$share/doc/praetor/"
  make_deb "$2"
  make_rpm "$3"
}

mkdir -p "$out"
add_common_files
make_packages "$amd64" amd64 x86_64
[ -z "$arm64" ] || make_packages "$arm64" arm64 aarch64
