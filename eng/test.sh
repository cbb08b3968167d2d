#!/usr/bin/env bash
# Runs stages of the tests, prints the time of each, and ends with a line `N passed, N failed`; the exit code says the same.
#
#   eng/test.sh             the stage `quick`, which needs only the .NET SDK
#   eng/test.sh STAGE...    these stages of eng/stages.sh; each installs the Debian and npm packages that it needs, after saying so
#   eng/test.sh all         what every push runs: `quick`, and then `rest`
#   eng/test.sh full        the same with longer versions of many tests, and the stages walkthroughs, containers, mutants and hunts
set -euo pipefail
cd "$(dirname "$0")/.."
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 CI="${CI:-true}"

# +A runs A beside the stages after it, at the lowest priority: they often wait, and A only computes.
rest=(format deploy go +analyzers end-to-end traffic templates packages dotnet console)
stages=()
for word in "${@:-quick}"; do
  case "$word" in
  rest) stages+=("${rest[@]}") ;;
  all) stages+=(quick "${rest[@]}") ;;
  full)
    export PRAETOR_TESTS=full
    stages+=(quick "${rest[@]}" walkthroughs containers mutants hunts)
    ;;
  *) stages+=("$word") ;;
  esac
done

known=$(sed -nE 's/^stage_([a-z-]+)\(\).*/\1/p' eng/stages.sh)
for stage in "${stages[@]#+}"; do
  if grep -qvxF "$known" <<<"$stage"; then
    echo "There is no stage '$stage'. There are: ${known//$'\n'/ }; and the groups rest, all and full." >&2
    exit 2
  fi
done

# The stages append to `counts` (passed, failed) and `failures` in this folder.
PRAETOR_RUN=$(mktemp -d)
export PRAETOR_RUN
trap 'rm -rf "$PRAETOR_RUN"' EXIT
touch "$PRAETOR_RUN"/{counts,failures,times,beside}

# run STAGE [PREFIX...]: a stage that ends early, such as at an error of the compiler, counts as one failure.
run() {
  local began=$SECONDS
  echo "== $1"
  if ! "${@:2}" eng/stages.sh "$1"; then
    echo "0 1" >>"$PRAETOR_RUN/counts"
    echo "[FAIL] the stage $1 ended early" >>"$PRAETOR_RUN/failures"
  fi
  printf '%5d s  %s\n' $((SECONDS - began)) "$1" | tee -a "$PRAETOR_RUN/times"
}

for stage in "${stages[@]}"; do
  if [[ $stage == +* ]]; then
    run "${stage#+}" nice -n 19 >>"$PRAETOR_RUN/beside" 2>&1 &
  else
    run "$stage"
  fi
done
wait
cat "$PRAETOR_RUN/beside"

# Again at the end, where a log that was cut still shows them.
[ "${#stages[@]}" -eq 1 ] || cat "$PRAETOR_RUN/times"
cat "$PRAETOR_RUN/failures"
awk '{ passed += $1; failed += $2 } END { printf "%d passed, %d failed\n", passed, failed; exit failed > 0 }' "$PRAETOR_RUN/counts"
