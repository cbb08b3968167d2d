#!/usr/bin/env bash
# Packs the NuGet packages of packages/ into artifacts/nuget.
#
#   eng/pack.sh            as 0.0.0-local, which the samples use
#   eng/pack.sh release    with the version of Directory.Build.props
#
#   RepositoryUrl   the repository's public URL, for Source Link and the packages' metadata (default: none)
set -euo pipefail
cd "$(dirname "$0")/.."
options=(-c Release -clp:ErrorsOnly -v quiet)

dotnet build src/Praetor "${options[@]}"
dotnet build packages/Packages.slnx "${options[@]}"
if [ "${1:-}" != release ]; then
  options+=(-p:PackageVersion=0.0.0-local)
  # NuGet would keep using the copy that it has extracted before.
  rm -rf "${NUGET_PACKAGES:-$HOME/.nuget/packages}"/praetor.*/0.0.0-local
fi
dotnet pack packages/Packages.slnx --no-build -p:PackageOutputPath="$PWD/artifacts/nuget" "${options[@]}"
