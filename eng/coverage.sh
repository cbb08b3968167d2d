#!/usr/bin/env bash
# Runs the unit tests with coverlet, and prints the line coverage of each project in src/. There is no threshold.
#
# Usage: eng/coverage.sh [TEST_PROJECT...]    for example: eng/coverage.sh tests/unit/Praetor.Dns.Tests
set -euo pipefail
cd "$(dirname "$0")/.."
eng/require-sdk.sh
export DOTNET_TieredPGO=0
[ $# -gt 0 ] || set -- tests/unit/*.Tests
# coverlet rewrites the assemblies, so it gets a build of its own.
out=$PWD/artifacts/coverage
rm -rf "$out"/{results,report}

failed=()
for project in "$@"; do
  dotnet test --project "$project" -p:MeasureCoverage=true -p:ArtifactsPath="$out" --results-directory "$out/results" --no-progress --coverlet || failed+=("$project")
done

# The tests of one project also run the code of other projects, so the results are merged.
dotnet tool exec --yes dotnet-reportgenerator-globaltool@5.6.0 -- \
  "-reports:$out/results/*.xml" "-targetdir:$out/report" "-reporttypes:TextSummary;Html" -verbosity:Error
grep -iE '^(praetor|  Line coverage)' "$out/report/Summary.txt"
echo "To see the lines, open $out/report/index.html."
[ "${#failed[@]}" -eq 0 ] || { echo "The report may be incomplete, because these projects failed: ${failed[*]}" >&2 && exit 1; }
