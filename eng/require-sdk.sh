#!/usr/bin/env bash
# Fails with advice unless an SDK is installed that global.json accepts.
set -euo pipefail
cd "$(dirname "$0")/.."

if ! output=$(dotnet --version 2>&1); then
  # If dotnet exists, its message lists the installed SDKs, or names a missing library.
  if command -v dotnet >/dev/null; then echo "$output" >&2; fi
  echo "Praetor needs the .NET SDK 11. Install it from https://dotnet.microsoft.com/download, and run this command again." >&2
  exit 1
fi
