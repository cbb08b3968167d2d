#!/usr/bin/env bash
# Runs stages of the tests, and prints the time of each. The last line is `N passed, N failed`, and the exit code is 0 only if nothing failed.
#
#   eng/test.sh                 the stage `quick`, which needs only the .NET SDK
#   eng/test.sh STAGE...        the named stages of eng/stages.sh; `ci` names all stages that .ci/run runs after `quick`
#   eng/test.sh full            the long versions of the tests against the native executable, and the stages that are too slow for CI
#   eng/test.sh full STAGE...   the named stages in that form
#
#   PRAETOR_BINARY   the executable to test, instead of the ordinary or the native build
#   PRAETOR_BUILT    if set, artifacts/bin has the ordinary build already, for example from another job of a workflow
#   PRAETOR_JOBS     how many stages run at a time (default: 2)
#   PRAETOR_SEED     a number that makes the simulations, fault tests and fuzzers try new cases
#
# docs/testing.md describes the levels and the stages.
set -euo pipefail
cd "$(dirname "$0")/.."
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 CI="${CI:-true}"
# The compiler, the tests and their agents run for too short a time to gain from profile-guided optimization.
# Collecting the profile is about a third of the compiler's work.
export DOTNET_TieredPGO=0

# The stages that run alone come first. The longest of the others, `web-ui`, follows, and the shorter ones run beside it.
# The start of `web-ui` keeps all cores busy, so its first neighbour is `docs`, which has no deadlines.
ci=(end-to-end regressions accidents traffic web-ui docs templates xds go dotnet memory deploy format)
only_full=(walkthroughs samples containers packages fuzz mutants simulations overload partial-faults)

usage() { sed -nE '2,/^set /s/^# ?//p' eng/test.sh; }
case "${1:-}" in -h | --help) usage && exit ;; esac
jobs_max=${PRAETOR_JOBS:-2}
if [[ ! $jobs_max =~ ^[1-9][0-9]*$ ]]; then
  echo "PRAETOR_JOBS must be a number of at least 1, not '$jobs_max'." >&2
  exit 2
fi
if [[ ! ${PRAETOR_SEED:-} =~ ^[0-9]{0,9}$ ]]; then
  echo "PRAETOR_SEED must be a number from 0 to 999999999, not '$PRAETOR_SEED'." >&2
  exit 2
fi
arguments="${*:-quick}"

if [ "${1:-}" = full ]; then
  export PRAETOR_TESTS=full
  shift
  [ $# -gt 0 ] || set -- quick native ci "${only_full[@]}"
fi

known=$(sed -nE 's/^stage_([a-z-]+)\(\).*/\1/p' eng/stages.sh)
stages=()
for word in "${@:-quick}"; do
  if [ "$word" = ci ]; then
    stages+=("${ci[@]}")
  elif grep -qxF -- "$word" <<<"$known"; then
    stages+=("$word")
  else
    echo "There is no stage '$word'. The stages are: ${known//$'\n'/ }." >&2
    usage >&2
    exit 2
  fi
done

eng/require-sdk.sh

# The stages append to the files `counts` (passed, failed) and `failures` in this directory.
PRAETOR_RUN=$(mktemp -d)
export PRAETOR_RUN
trap 'rm -rf "$PRAETOR_RUN"' EXIT
touch "$PRAETOR_RUN"/{counts,failures,times}

fail() {
  echo "0 1" >>"$PRAETOR_RUN/counts"
  echo "[FAIL] $1" >>"$PRAETOR_RUN/failures"
}

# run STAGE: a stage that exits early, for example after a compiler error, counts as one failure.
run() {
  local began=$SECONDS
  eng/stages.sh "$1" || fail "The stage $1 could not run to its end."
  printf '%5d s  %s\n' $((SECONDS - began)) "$1" | tee -a "$PRAETOR_RUN/times"
}

# run_in_background STAGE: prints the output in one piece when the stage has finished, so that the outputs of stages do not mix.
run_in_background() {
  local log=artifacts/logs/$1.log
  while [ "$(jobs -rp | wc -l)" -ge "$jobs_max" ]; do wait -n || true; done
  echo "== $1 has started. Its output goes to $log."
  mkdir -p artifacts/logs
  {
    run "$1" >"$log" 2>&1
    echo "== $1 has finished:"$'\n'"$(cat "$log")"
  } &
}

for stage in "${stages[@]}"; do
  # These stages keep all cores busy, so they run alone. Beside `end-to-end`, agents of `regressions` have missed deadlines of 8 seconds.
  # Beside `web-ui`, proxies of `traffic` have needed more than 30 seconds to start.
  if [ "${#stages[@]}" -eq 1 ] || [[ $stage =~ ^(quick|native|end-to-end|regressions|accidents|traffic|overload|partial-faults|trial|kubernetes)$ ]]; then
    wait
    echo "== $stage"
    run "$stage"
  else
    run_in_background "$stage"
  fi
done
wait

# A stage that has recorded no time was killed or could not start, for example because its log file is not writable.
for stage in "${stages[@]}"; do
  grep -q " s  $stage\$" "$PRAETOR_RUN/times" || fail "The stage $stage did not report a result."
done

# The times and the failures are repeated at the end, where a truncated log still shows them.
[ "${#stages[@]}" -eq 1 ] || cat "$PRAETOR_RUN/times"
cat "$PRAETOR_RUN/failures"
if [ -s "$PRAETOR_RUN/failures" ] && [ -n "${PRAETOR_SEED:-}" ]; then echo "To repeat this run: PRAETOR_SEED=$PRAETOR_SEED eng/test.sh $arguments"; fi
awk '{ passed += $1; failed += $2 } END { printf "%d passed, %d failed\n", passed, failed; exit failed > 0 || passed == 0 }' "$PRAETOR_RUN/counts"
