#!/usr/bin/env bash
# Builds Praetor from the sources and runs it with the given arguments. For example: eng/run.sh demo
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)
"$root/eng/require-sdk.sh"

# Copies the input, and adds a line after every four seconds without input. One project can take half a minute to compile.
with_progress() {
  local line began
  # Only a timeout or the end of the input makes `read` fail, and the Bash of macOS has the same status for both.
  while began=$SECONDS; do
    if IFS= read -r -t 4 line; then
      echo "$line"
    elif [ $((SECONDS - began)) -ge 3 ]; then
      echo "${line:-}  Still building ($SECONDS s)"
    else
      return 0
    fi
    line=""
  done
}

echo "Building Praetor. The first build downloads the NuGet packages and takes about two minutes on two cores." >&2
# The compiler runs for too short a time to gain from profile-guided optimization. Collecting the profile is a third of its work.
(cd "$root" && DOTNET_TieredPGO=0 DOTNET_NOLOGO=1 dotnet build src/Praetor -v minimal -clp:NoSummary) | with_progress >&2
exec "$root/artifacts/bin/Praetor/debug/praetor" "$@"
