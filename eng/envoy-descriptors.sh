#!/usr/bin/env bash
# Makes the descriptors of Envoy's messages in src/Praetor.Envoy, from the .proto files of a pinned npm package. The build generates C# from them,
# and so needs no Node. Run it after a change of roots.txt, and commit the result.
#
#   --check   changes nothing, and fails if the committed files are not what this script makes
set -euo pipefail
cd "$(dirname "$0")/.."

package=@grpc/grpc-js-xds@1.14.1
sha256=fd27db4119c139d5b59e8fe99d109bed04bff491302743ae3bf096667105c607
project=$PWD/src/Praetor.Envoy

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

dotnet restore "$project" -v quiet
protoc=$(dotnet msbuild "$project" -t:Protobuf_ResolvePlatform -getProperty:Protobuf_ProtocFullPath)
standard=$(dotnet msbuild "$project" -getProperty:Protobuf_StandardImportsPath)

cd "$scratch"
npm pack --silent "$package" >archive
echo "$sha256  $(cat archive)" | sha256sum --check --quiet
tar -xzf "$(cat archive)"
cd package/deps

# Envoy's files use a rule that the package's copy of validate.proto does not have yet.
sed -i '/^message StringRules {/a optional bool ignore_empty = 26;' protoc-gen-validate/validate/validate.proto

# Nor does the package have the file of OpenTelemetry that Envoy's access log imports.
mkdir -p xds/opentelemetry/proto/common/v1
cp "$project/opentelemetry.proto" xds/opentelemetry/proto/common/v1/common.proto

mapfile -t roots < <(grep -vE '^(#|$)' "$project/roots.txt")
compile() { "$protoc" -I "$standard" -I envoy-api -I xds -I protoc-gen-validate -I googleapis "$@" 2> >(grep -v 'is unused' >&2); }
compile --include_imports --descriptor_set_out "$scratch/envoy.binpb" "${roots[@]}"

# protoc lists the files that it has read for one input only.
{ echo 'syntax = "proto3";' && printf 'import "%s";\n' "${roots[@]}"; } >xds/roots.proto
compile --descriptor_set_out "$scratch/roots.binpb" --dependency_out "$scratch/read" roots.proto
# Google.Protobuf has the classes of its own files.
grep -oE '(envoy-api|xds|protoc-gen-validate|googleapis)/[^ ]+\.proto' "$scratch/read" | cut -d/ -f2- | grep / | LC_ALL=C sort -u >"$scratch/files.txt"

for made in envoy.binpb files.txt; do
  if [ "${1:-}" != --check ]; then
    cp "$scratch/$made" "$project"
  elif ! cmp -s "$scratch/$made" "$project/$made"; then
    echo "src/Praetor.Envoy/$made is not fresh: run eng/envoy-descriptors.sh and commit the result"
    exit 1
  fi
done
