#!/usr/bin/env bash
# Copies the ordinary build of Praetor to a directory, and compiles its assemblies there to machine code (ReadyToRun).
# The tests start hundreds of agents, and an agent of this copy needs half as much processor time to start. No C# is compiled again.
#
# Usage: eng/precompile.sh OUTDIR
set -euo pipefail
cd "$(dirname "$0")/.."
out=${1:?usage: eng/precompile.sh OUTDIR}
built=artifacts/bin/Praetor/debug

# framework NAME: the directory of the newest installed version of a shared framework of .NET 11.
framework() { dotnet --list-runtimes | sed -nE "s|^$1 (11\.[^ ]+) \[(.*)\]$|\2/\1|p" | tail -n 1; }
core=$(framework Microsoft.NETCore.App)

# The SDK runs this compiler only as a part of `dotnet publish`, which would build every project again for one platform.
package=microsoft.netcore.app.crossgen2.$(dotnet msbuild eng/Download.proj -getProperty:NETCoreSdkPortableRuntimeIdentifier)
compiler=artifacts/programs/$package/${core##*/}/tools/crossgen2
[ -e "$compiler" ] || dotnet restore eng/Download.proj -p:DownloadName="$package" -p:DownloadVersion="${core##*/}" --packages artifacts/programs -v quiet
chmod +x "$compiler"

echo "Compiling the ordinary build to machine code, into $out."
rm -rf "$out"
cp -r "$built" "$out"
"$compiler" -O --composite -o "$out/praetor.r2r.dll" -r "$built/*.dll" -r "$core/*.dll" -r "$(framework Microsoft.AspNetCore.App)/*.dll" \
  "$built"/{praetor,Praetor.*,Google.Protobuf,Grpc.*,Yarp.*}.dll >/dev/null
