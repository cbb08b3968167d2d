#!/usr/bin/env bash
# Maintains eng/locks, which names the SDK of a release, and the version and hash of each NuGet package in a release.
#
#   eng/locks.sh update     writes the lock files, and needs the SDK of eng/locks/global.json
#   eng/locks.sh release    fails unless that SDK is in use and restores exactly the locked packages
#   eng/locks.sh check      compares with any SDK, and ignores the packages that another SDK chooses itself
set -euo pipefail
cd "$(dirname "$0")/.."
mode=${1:-}
[[ $mode =~ ^(update|release|check)$ ]] || { echo "usage: eng/locks.sh update|release|check" >&2 && exit 2; }

named=$(jq -r .sdk.version eng/locks/global.json)
used=$(dotnet --version)
compared=.
if [ "$used" != "$named" ]; then
  if [ "$mode" != check ]; then
    echo "eng/locks/global.json names the SDK $named, but dotnet uses $used. Install $named in a directory of its own, and put that directory first in PATH." >&2
    exit 1
  fi
  compared='.dependencies[] |= with_entries(select(.key | test("ILLink|ILCompiler") | not))'
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# restore KIND ARGUMENT...: writes PROJECT.KIND.json for each project, and leaves the ordinary build alone.
restore() { dotnet restore "${@:2}" --use-lock-file -p:LockDirectory="$work" -p:LockKind="$1" -p:ArtifactsPath="$work/$1" -v quiet; }
# The other platforms and forms of the executable differ only by the SDK's own packages.
restore aot src/Praetor -p:RuntimeIdentifier=linux-x64 -p:PublishForm=aot
restore nuget packages/Packages.slnx

if [ "$mode" = update ]; then
  rm -f eng/locks/*.*.json
  cp "$work"/*.*.json eng/locks/
elif ! diff -u <(jq "$compared" eng/locks/*.*.json) <(jq "$compared" "$work"/*.*.json); then
  echo "The restored packages differ from eng/locks. If you intended this change, run 'eng/locks.sh update' and commit the result." >&2
  exit 1
fi
