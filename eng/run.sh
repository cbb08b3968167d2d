#!/usr/bin/env bash
# Builds Praetor from the sources and runs it with the given arguments. For example: eng/run.sh demo
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)

if ! command -v dotnet >/dev/null; then
  echo "Praetor needs the .NET SDK 10. Install it from https://dotnet.microsoft.com/download, and run this command again." >&2
  exit 1
fi

echo "Building Praetor. The first build downloads the NuGet packages and takes about two minutes on two cores." >&2
# The compiler runs for too short a time to gain from profile-guided optimization. Collecting the profile is a third of its work.
(cd "$root" && DOTNET_TieredPGO=0 DOTNET_NOLOGO=1 dotnet build src/Praetor -v minimal -clp:NoSummary >&2)
exec "$root/artifacts/bin/Praetor/debug/praetor" "$@"
