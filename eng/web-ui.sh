#!/usr/bin/env bash
# Tests the web UI: lint, types, unit tests, that ui/dist is what the sources build, and Chromium against real agents.
# Ends with a line `N passed, N failed`, which eng/test.sh adds to its counts. Run `eng/setup.sh web-ui` first.
#
#   PRAETOR_BINARY   the agent, with the web UI embedded; the debug build by default
set -euo pipefail
cd "$(dirname "$0")/../ui"
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

passed=0
failed=0

check() { if "$@"; then passed=$((passed + 1)); else failed=$((failed + 1)); fi; }

# suite REPORT FILTER COMMAND...: runs the command, and adds the two counts that the jq filter reads from its report.
# A skipped test counts as failed, and so does a run that fails outside its tests.
suite() {
  local status=0 good bad
  "${@:3}" || status=$?
  read -r good bad < <(jq -r "$2 | @tsv" "$1") || { good=0 bad=1; }
  if [ "$status" -ne 0 ] && [ "$bad" -eq 0 ]; then bad=1; fi
  passed=$((passed + good))
  failed=$((failed + bad))
}

dist_is_fresh() {
  npm run -s build -- --outDir "$scratch/dist" --logLevel error && diff -rq dist "$scratch/dist" && return
  echo "ui/dist is not what the sources build: run 'npm run build' in ui/ and commit the result"
  return 1
}

dist_is_small() {
  [ "$(tar -cz dist | wc -c)" -lt 2000000 ] && return
  echo "ui/dist is larger than 2 MB gzipped"
  return 1
}

check npm run -s lint
check npm run -s types
check dist_is_fresh
check dist_is_small
suite "$scratch/unit.json" '[.numPassedTests, .numTotalTests - .numPassedTests]' \
  npm run -s unit -- --reporter default --reporter json --outputFile "$scratch/unit.json"
suite "$scratch/e2e.json" '.stats | [.expected, .unexpected + .flaky + .skipped]' \
  env PLAYWRIGHT_JSON_OUTPUT_FILE="$scratch/e2e.json" npm run -s e2e -- --reporter list,json

echo "$passed passed, $failed failed"
[ "$failed" -eq 0 ]
