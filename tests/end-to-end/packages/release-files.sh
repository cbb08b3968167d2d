#!/usr/bin/env bash
# Checks that a release is complete, and what its files contain.
# Usage: release-files.sh RELEASE_DIRECTORY. The stage `release` runs it.
# shellcheck disable=SC2317 # The functions are called by their names.
set -euo pipefail
source "$(dirname "$0")/checks.bash"
root=$(realpath "$(dirname "$0")/../../..")
version=$("$root/eng/version.sh")
name=praetor_$version
cd "${1:?usage: release-files.sh RELEASE_DIRECTORY}"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# prints TEXT COMMAND...
prints() { "${@:2}" >"$work/output" && head -n 20 "$work/output" && grep -aqF -- "$1" "$work/output"; }

lists_all_files() { diff <(awk '{ print $2 }' SHA256SUMS | sort) <(printf '%s\n' * | grep -v ^SHA256SUMS | sort); }
check "the checksums match" sha256sum --check --strict --quiet SHA256SUMS
check "every file has a checksum" lists_all_files

# archive FILE EXECUTABLE FORMAT: unpacks the archive. FORMAT is a pattern for what file(1) says about the executable.
archive() {
  local directory=$work/${1%%.*}
  mkdir "$directory"
  if [[ $1 == *.zip ]]; then unzip -q "${name}_$1" -d "$directory"; else tar -xf "${name}_$1" -C "$directory"; fi
  file "$directory/$2" | grep -E "$3" && cmp "$root/LICENSE" "$directory/LICENSE" && cmp {.,"$directory"}/THIRD-PARTY-NOTICES.txt
}
check "the archive for Linux on x64" archive linux_amd64.tar.gz praetor 'ELF.*x86-64'
check "the archive for Linux on arm64" archive linux_arm64.tar.gz praetor 'ELF.*aarch64'
check "the archive for macOS" archive darwin_arm64.tar.gz praetor 'Mach-O.*arm64'
check "the archive for Windows" archive windows_amd64.zip praetor.exe 'PE32\+.*x86-64'
check "the executable has the release's version" prints "Revision praetor-$version" "$work/linux_amd64/praetor" version
check "the executable has a real build date" prints "Build Date 20" "$work/linux_amd64/praetor" version

# The packages and the guide promise that glibc 2.34 is enough. A newer build host could break that promise.
needs_no_newer_glibc() {
  local newest
  newest=$(readelf --version-info "$1" | grep -oP 'GLIBC_\K[0-9.]+' | sort -V | tail -n 1) && dpkg --compare-versions "$newest" le 2.34
}

deb_has() { dpkg-deb --fsys-tarfile "${name}_$1.deb" | tar -xO "./$2" | cmp - "$3"; }
rpm_has() { prints "/$2 $(sha256sum <"$3" | cut -d ' ' -f 1)" rpm -qp --qf '[%{FILENAMES} %{FILEDIGESTS}\n]' "$1"; }
image_is_for() { skopeo inspect "oci-archive:${name}_image_$1.tar" | jq -e ".Architecture == \"$1\""; }

for pair in amd64:x86_64 arm64:aarch64; do
  architecture=${pair%:*}
  rpm=praetor-$version-1.${pair#*:}.rpm
  executable=$work/linux_$architecture/praetor
  check "$architecture: glibc 2.34 is enough" needs_no_newer_glibc "$executable"
  check "$architecture: the .deb has its architecture" prints "$architecture" dpkg-deb --field "${name}_$architecture.deb" Architecture
  check "$architecture: the .deb has the executable" deb_has "$architecture" usr/bin/praetor "$executable"
  check "$architecture: the .deb has the notices" deb_has "$architecture" usr/share/doc/praetor/THIRD-PARTY-NOTICES.txt THIRD-PARTY-NOTICES.txt
  check "$architecture: the .rpm has its architecture" prints "${pair#*:}" rpm -qp --qf '%{ARCH}' "$rpm"
  check "$architecture: the .rpm has the executable" rpm_has "$rpm" usr/bin/praetor "$executable"
  check "$architecture: the .rpm has the notices" rpm_has "$rpm" usr/share/doc/praetor/THIRD-PARTY-NOTICES.txt THIRD-PARTY-NOTICES.txt
  check "$architecture: the image has its architecture" image_is_for "$architecture"
done

if [[ $version == *-* ]]; then
  final=${version%%-*}
  check "dpkg sorts the pre-release before $final" dpkg --compare-versions "$(dpkg-deb --field "${name}_amd64.deb" Version)" lt "$final"
  check "rpm sorts the pre-release before $final" prints -1 rpm --eval "%{lua: print(rpm.vercmp('$(rpm -qp --qf '%{VERSION}' "$rpm")', '$final'))}"
fi

check "the Helm chart has the version" prints "appVersion: $version" tar -xOf "praetor-$version.tgz" praetor/Chart.yaml
check "the documentation has the installation guide" tar -tf "${name}_docs.tar.gz" ./docs/get-started/install.html
for project in "$root"/packages/Praetor.*/; do
  package=$(basename "$project")
  check "the NuGet package $package" prints "<version>$version<" unzip -p "$package.$version.nupkg" "$package.nuspec"
done
check "the NuGet package with the server has the notices" unzip -l "Praetor.Runtime.$version.nupkg" THIRD-PARTY-NOTICES.txt

for component in nuget/Google.Protobuf nuget/Microsoft.NETCore.App.Runtime.linux-x64 npm/react; do
  check "the SBOM lists $component" prints "pkg:$component@" jq -r '.components[].purl' "${name}_sbom.cdx.json"
  check "the notices list $component" grep -qE "^(## )?${component#*/} " THIRD-PARTY-NOTICES.txt
done
check "the SBOM lists no build tools" jq -e 'all(.components[]; .name | test("^vite$|BannedApi") | not)' "${name}_sbom.cdx.json"
report
