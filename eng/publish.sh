#!/usr/bin/env bash
# Makes Praetor as one self-contained file. Runs on linux-x64.
#
#   eng/publish.sh OUTDIR            OUTDIR/praetor for linux-x64, in the form that is shipped
#   eng/publish.sh OUTDIR aot|r2r    the same as NativeAOT, or as trimmed ReadyToRun
#   eng/publish.sh OUTDIR RUNTIME    for linux-arm64, linux-musl-x64, osx-arm64 or win-x64
#
# It restores and builds in a directory of its own, so that the ordinary build is never disturbed.
# All runtimes share that directory, so the libraries are compiled once.
set -euo pipefail
cd "$(dirname "$0")/.."
usage="usage: eng/publish.sh OUTDIR [aot|r2r|linux-x64|linux-arm64|linux-musl-x64|osx-arm64|win-x64]"
out=${1:?$usage}
target=${2:-linux-x64}
work=$(pwd)/artifacts/publishing

# require COMPILER PACKAGES
require() {
  command -v "$1" >/dev/null && return
  echo "NativeAOT needs a C toolchain: apt-get install -y $2" >&2
  exit 1
}

# publish RUNTIME FORM [OPTION...]
publish() {
  local runtime=$1 form=$2 file=praetor
  shift 2
  [ "$runtime" != win-x64 ] || file=praetor.exe
  mkdir -p "$out"
  echo "Compiling for $runtime ($form). This can take a few minutes and prints only errors." >&2
  dotnet publish src/Praetor/Praetor.csproj -c Release -r "$runtime" --self-contained \
    --artifacts-path "$work" -p:ArtifactsPath="$work" -p:PublishForm="$form" \
    -o "$work/out/$runtime-$form" -v quiet -clp:ErrorsOnly "$@"
  install -m 0755 "$work/out/$runtime-$form/$file" "$out/$file"
  wc -c <"$out/$file" | awk -v file="$out/$file" '{printf "%s: %.1f MB\n", file, $1 / 1e6}'
}

case "$target" in
linux-x64 | aot)
  command -v clang >/dev/null || require gcc "gcc zlib1g-dev"
  publish linux-x64 aot
  ;;
r2r) publish linux-x64 r2r ;;
linux-arm64)
  require aarch64-linux-gnu-gcc "gcc-aarch64-linux-gnu libc6-dev-arm64-cross"
  publish linux-arm64 aot -p:CppCompilerAndLinker=aarch64-linux-gnu-gcc -p:ObjCopyName=aarch64-linux-gnu-objcopy
  ;;
# NativeAOT links with the libraries of the target system, which this one does not have.
linux-musl-x64 | osx-arm64 | win-x64) publish "$target" r2r ;;
*)
  echo "$usage" >&2
  exit 2
  ;;
esac
