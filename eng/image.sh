#!/usr/bin/env bash
# Builds the container image around an existing executable, and writes it as an OCI archive. Needs root.
# The image is named localhost/praetor:VERSION. `eng/setup.sh image` installs the tools.
#
#   eng/image.sh BINARY amd64|arm64 OUTFILE
#
# The image includes the files LICENSE and THIRD-PARTY-NOTICES.txt if they are in the directory of BINARY.
set -euo pipefail
if [ $# -ne 3 ] || [[ ! $2 =~ ^(amd64|arm64)$ ]]; then
  echo "usage: eng/image.sh BINARY amd64|arm64 OUTFILE" >&2
  exit 2
fi
# The mounts of the build and of the emulator disappear with this namespace.
[ -n "${PRAETOR_OWN_MOUNTS:-}" ] || PRAETOR_OWN_MOUNTS=1 exec unshare --mount "$0" "$@"
binary=$1 arch=$2 out=$3
root=$(cd "$(dirname "$0")/.." && pwd)
version=$("$root/eng/version.sh")
work=$(mktemp -d)
trap 'rm -rf "$work" "$out.partial"' EXIT

# The installation of packages runs programs of the image, so the kernel must start QEMU for them.
emulate_arm64() {
  local formats=/proc/sys/fs/binfmt_misc
  [ -e $formats/register ] || mount -t binfmt_misc binfmt_misc $formats
  [ -e $formats/qemu-aarch64 ] || cat /usr/lib/binfmt.d/qemu-aarch64.conf >$formats/register
}

buildah() { command buildah --root "$work/storage" --runroot "$work/run" --storage-driver vfs "$@"; }

if [ "$arch" = arm64 ] && [ "$(uname -m)" != aarch64 ]; then emulate_arm64; fi
base=$("$root/eng/image-base.sh" "$arch")
container=$(buildah from --arch "$arch" scratch)
buildah add --quiet "$container" "$base" /
buildah config --arch "$arch" --env PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$container"
buildah commit --quiet --rm "$container" docker.io/library/debian:13-slim >/dev/null

# This directory replaces the Dockerfile's stage `build`.
install -D "$binary" "$work/build/out/praetor"
install -d "$work/build/out/doc"
for file in "$(dirname "$binary")"/{LICENSE,THIRD-PARTY-NOTICES.txt}; do
  [ ! -e "$file" ] || install -m 644 "$file" "$work/build/out/doc/"
done
install -D -t "$work/context/deploy/container" "$root"/deploy/container/{Dockerfile,entrypoint.sh}

buildah build --quiet --arch "$arch" --isolation chroot --pull-never --build-context build="$work/build" \
  --label org.opencontainers.image.version="$version" --tag praetor \
  --file "$work/context/deploy/container/Dockerfile" "$work/context" >/dev/null
buildah push --quiet praetor "oci-archive:$out.partial:localhost/praetor:$version"
mv "$out.partial" "$out"
