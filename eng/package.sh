#!/usr/bin/env bash
# Makes packages of a published executable: praetor_VERSION_amd64.deb, praetor-VERSION-1.x86_64.rpm, and SHA256SUMS of all files.
#
#   eng/publish.sh OUTDIR && eng/package.sh OUTDIR
#
# Needs dpkg-deb, and rpmbuild (Debian's package rpm).
set -euo pipefail
cd "$(dirname "$0")/.."
out=$(realpath "${1:?usage: eng/package.sh OUTDIR, which holds praetor}")
version=$(sed -n 's:.*<ReleaseVersion>\(.*\)</ReleaseVersion>.*:\1:p' Directory.Build.props)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
umask 022

files=$work/files
share=$files/usr/share
completions=$share/bash-completion/completions
install -D -m 0755 "$out/praetor" "$files/usr/bin/praetor"
ln -s praetor "$files/usr/bin/consul"
install -D -m 0644 -t "$files/usr/lib/systemd/system" deploy/systemd/*.service
install -D -m 0644 -t "$share/praetor" deploy/package/consul.hcl deploy/package/after-install.sh deploy/package/before-remove.sh
install -D -m 0644 LICENSE "$share/doc/praetor/copyright"
eng/man.sh "$files/usr/bin/praetor" "$share/man/man1"
ln -s praetor.1.gz "$share/man/man1/consul.1.gz"
mkdir -p "$completions"
for name in consul praetor; do
  echo "complete -o default -C /usr/bin/praetor $name" >"$completions/$name"
done

deb=$work/deb
mkdir "$deb"
cp -a "$files/." "$deb/"
install -D -m 0755 deploy/package/after-install.sh "$deb/DEBIAN/postinst"
install -m 0755 deploy/package/before-remove.sh "$deb/DEBIAN/prerm"
install -m 0755 deploy/package/after-remove.sh "$deb/DEBIAN/postrm"
cat >"$deb/DEBIAN/control" <<CONTROL
Package: praetor
Version: $version
Architecture: amd64
Maintainer: The Praetor maintainers <maintainers@praetor.invalid>
Installed-Size: $(du -sk "$files" | cut -f1)
Depends: libc6 (>= 2.34), libssl3 | libssl3t64 | libssl1.1, passwd, procps
Provides: consul
Conflicts: consul
Replaces: consul
Section: net
Priority: optional
Description: service discovery, health checks and a key/value store
 Speaks Consul's interfaces: tools, clients and configuration files made for
 Consul work unchanged.
CONTROL
dpkg-deb --root-owner-group -Zgzip --build "$deb" "$out/praetor_${version}_amd64.deb" >/dev/null

rpmbuild -bb --quiet --target x86_64 --define "_topdir $work/rpm" --define "_rpmdir $out" --define "_rpmfilename %%{NAME}-%%{VERSION}-%%{RELEASE}.%%{ARCH}.rpm" \
  --define "praetor_version $version" --define "praetor_files $files" deploy/package/praetor.spec

(cd "$out" && sha256sum praetor "praetor_${version}_amd64.deb" "praetor-$version-1.x86_64.rpm" | tee SHA256SUMS)
