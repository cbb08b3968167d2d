#!/usr/bin/env bash
# Checks that the .NET client can follow the HTTP API without breaking its users. In a copy of the client, it adds an
# endpoint, and a query parameter to every operation. .NET's package validation then compares the two packages.
set -euo pipefail
cd "$(dirname "$0")/.."
copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
cp -r --parents ./*.props global.json LICENSE packages/*.props packages/{Praetor.snk,Praetor.Client,Generator/methods.txt} \
  docs/reference/{openapi.json,errors.md,dotnet-client.md} "$copy"

# pack ROOT NAME [OPTION...]: writes the package to the directory NAME in the copy.
pack() {
  dotnet pack "$1/packages/Praetor.Client" -c Debug -p:PackageOutputPath="$copy/$2" -clp:ErrorsOnly -v quiet "${@:3}"
}

python3 - "$copy/docs/reference/openapi.json" <<'PYTHON'
import json, pathlib, sys

file = pathlib.Path(sys.argv[1])
api = json.loads(file.read_text())
added = {"name": "added", "in": "query", "description": "A new parameter.", "schema": {"type": "string"}}
for path in api["paths"].values():
    for operation in path.values():
        operation.setdefault("parameters", []).insert(0, added)
api["paths"]["/v1/catalog/racks"] = {"get": api["paths"]["/v1/catalog/nodes"]["get"] | {"operationId": "listRacks"}}
file.write_text(json.dumps(api))
PYTHON
PRAETOR_GENERATOR_ROOT=$copy PRAETOR_WRITE_DOCS=1 dotnet run --project packages/Generator

pack . before
pack "$copy" after -p:PackageValidationBaselinePath="$(echo "$copy"/before/*.nupkg)"

# The opposite direction removes the new members. Its errors prove that they exist, and that the validation has run.
# MSBuild would skip the validation if it found the marker of the first one.
find artifacts/dotnet/obj/Praetor.Client -name '*.semaphore' -delete
errors=$(pack . back --no-build -p:PackageValidationBaselinePath="$(echo "$copy"/after/*.nupkg)" || true)
for member in CatalogClient.ListRacksAsync PutKeyOptions.Added GetPolicyOptions; do
  grep -q "error CP000.*$member" <<<"$errors" || { echo "The package validation did not find the new $member: $errors" >&2 && exit 1; }
done
echo "The client with a new endpoint and new query parameters is compatible."
