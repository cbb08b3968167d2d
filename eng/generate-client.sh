#!/usr/bin/env bash
# Generates the routine parts of Praetor.Client from docs/reference/openapi.json, and rewrites the list of its public API.
#
#   eng/generate-client.sh                    does both for Praetor.Client
#   eng/generate-client.sh api PACKAGE...     only rewrites PublicAPI.Unshipped.txt of these packages, in this order
set -euo pipefail
cd "$(dirname "$0")/.."

# The analyzer reports each public member that the list lacks, in the format of the list.
rewrite_api() {
  local list=packages/$1/PublicAPI.Unshipped.txt old log
  old=$(cat "$list")
  echo '#nullable enable' >"$list"
  if ! log=$(DOTNET_CLI_UI_LANGUAGE=en dotnet build "packages/$1" -f net11.0 -tl:off -v quiet -clp:NoSummary \
    -p:RunAnalyzers=true -p:TreatWarningsAsErrors=false); then
    echo "$old" >"$list"
    grep -v RS0016 <<<"$log" >&2
    exit 1
  fi
  sed -nE "s/.*RS0016: Symbol '(.*)' is not part of the declared .*[/\\]$1\.csproj.*/\1/p" <<<"$log" | LC_ALL=C sort -u >>"$list"
  grep -v RS0016 <<<"$log" >&2 || true
}

if [ "${1:-}" = api ]; then
  for package in "${@:2}"; do rewrite_api "$package"; done
else
  PRAETOR_WRITE_DOCS=1 dotnet run --project packages/Generator
  rewrite_api Praetor.Client
fi
