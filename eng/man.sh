#!/usr/bin/env bash
# Generates a compressed man page for each command from its help text: praetor.1.gz, praetor-kv.1.gz, praetor-kv-put.1.gz.
#
#   eng/man.sh BINARY OUTDIR
set -euo pipefail
binary=${1:?usage: eng/man.sh BINARY OUTDIR}
out=${2:?usage: eng/man.sh BINARY OUTDIR}
converter=$(dirname "$0")/man.awk
mkdir -p "$out"

# page SYNOPSIS [WORD...]: writes the page of the command with these words, and the pages of its subcommands.
page() {
  local synopsis=$1 name help word text
  shift
  name=praetor${*:+ $*}
  name=${name// /-}
  help=$("$binary" "$@" -help </dev/null)
  awk -v name="$name" -v synopsis="$synopsis" -f "$converter" <<<"$help" | gzip -9n >"$out/$name.1.gz"
  sed -En '/^(Subcommands|Available commands are):$/,$ { /^    /p }' <<<"$help" | while read -r word text; do
    page "$text" "$@" "$word"
  done
}

page "Runs and manages service discovery, a key/value store and a service mesh"
