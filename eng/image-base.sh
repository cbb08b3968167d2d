#!/usr/bin/env bash
# Prints the path of a tar file that replaces the Dockerfile's base image, so that no container registry is needed.
# The file is made from Debian's packages at the first call, and is reused until you delete it. Needs root.
#
#   eng/image-base.sh amd64|arm64    for another processor than the host's, call it through eng/image.sh
set -euo pipefail
cd "$(dirname "$0")/.."
arch=${1:?usage: eng/image-base.sh amd64|arm64}
base=$PWD/artifacts/image-base/trixie-$arch.tar

if [ ! -e "$base" ]; then
  echo "Making $base. This takes about two minutes, or a quarter of an hour under emulation." >&2
  mkdir -p "${base%/*}"
  partial=${base%.tar}.$$.tar
  trap 'rm -f "$partial"' EXIT
  # The base already has the Dockerfile's packages, because the Docker engine of the tests has no network.
  mmdebstrap --quiet --architectures="$arch" --skip=check/qemu --variant=apt \
    --include=ca-certificates,curl,libssl3t64,passwd,tini \
    --dpkgopt='path-exclude=/usr/share/'{doc,info,locale,man}'/*' --dpkgopt='path-include=/usr/share/doc/*/copyright' \
    --customize-hook='rm -f "$1/etc/hostname" "$1/etc/resolv.conf"' trixie "$partial" >&2
  mv "$partial" "$base"
fi
echo "$base"
