#!/usr/bin/env bash
# Puts each defect of tests/support/mutants into a copy of HEAD, on purpose, and runs what must catch it. A patch names that itself:
#   Simulation: ARGUMENTS   tests/simulation/Praetor.Simulation with these arguments, once for each such line; prints the seed and step at which it is caught
#   Tests: PROJECT CLASS    a class of unit tests
#   Faults: SECONDS         real servers with this defect, whose clients' histories are checked (tests/end-to-end/Praetor.EndToEnd/Faults)
# Fails if a defect survives, or if a patch no longer applies.
# Usage: eng/mutants.sh [F0 F3 ...]
set -euo pipefail

root=$(git -C "$(dirname "$0")" rev-parse --show-toplevel)
names=("$@")
if [ ${#names[@]} -eq 0 ]; then
  mapfile -t names < <(cd "$root/tests/support/mutants" && ls -- *.patch | sed 's/\.patch$//')
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
failed=0

build() {
  if ! dotnet build -c Release "$work/$1" -p:TreatWarningsAsErrors=false --nologo -v quiet -clp:ErrorsOnly >"$work/build.log" 2>&1; then
    cat "$work/build.log"
    echo "$name: does not build" >&2
    exit 2
  fi
}

simulate() {
  build tests/simulation/Praetor.Simulation
  local status=0
  # shellcheck disable=SC2086
  dotnet run -c Release --no-build --project "$work/tests/simulation/Praetor.Simulation" -- $1 >"$work/run.log" 2>&1 || status=$?
  case $status in
    0)
      echo "$name: SURVIVED $1: $(head -n 1 "$work/run.log")"
      failed=1
      ;;
    1)
      echo "$name: caught at $(head -n 1 "$work/run.log" | sed 's/^FAILED //')"
      ;;
    *)
      cat "$work/run.log"
      echo "$name: the simulation ended with $status" >&2
      exit 2
      ;;
  esac
}

run_tests() {
  build "tests/unit/$1"
  if dotnet run -c Release --no-build --project "$work/tests/unit/$1" -- -noColor -class "*$2" >"$work/run.log" 2>&1; then
    echo "$name: SURVIVED $2"
    failed=1
  else
    echo "$name: caught by $(grep -m 1 -o "$2[^ ]*" "$work/run.log")"
  fi
}

run_faults() {
  build src/Praetor
  build tests/end-to-end/Praetor.EndToEnd
  PRAETOR_BINARY="$work/artifacts/bin/Praetor/release/praetor" PRAETOR_FAULT_SECONDS=$1 \
    dotnet run -c Release --no-build --project "$work/tests/end-to-end/Praetor.EndToEnd" -- -noColor -class '*FaultTests' >"$work/run.log" 2>&1 || true
  if grep -q 'is not linearizable' "$work/run.log"; then
    echo "$name: caught by real servers: $(grep -m 1 -A 1 'is not linearizable' "$work/run.log" | tr -s ' \n' ' ')"
  else
    tail -n 40 "$work/run.log"
    echo "$name: SURVIVED $1 s of faults"
    failed=1
  fi
}

# One folder for all, in which only the files of a patch change: only what depends on them is built again.
git -C "$root" archive HEAD -- Directory.Build.props Directory.Packages.props global.json .editorconfig eng src tests |
  tar -x -C "$work" -m

for name in "${names[@]}"; do
  patch="$root/tests/support/mutants/$name.patch"
  (cd "$work" && git apply --unsafe-paths "$patch")
  mapfile -t simulations < <(sed -n 's/^Simulation: //p' "$patch")
  tests=$(sed -n 's/^Tests: //p' "$patch")
  faults=$(sed -n 's/^Faults: //p' "$patch")
  for simulation in "${simulations[@]}"; do
    simulate "$simulation"
  done
  # shellcheck disable=SC2086
  [ -z "$tests" ] || run_tests $tests
  [ -z "$faults" ] || run_faults "$faults"
  (cd "$work" && git apply --unsafe-paths --reverse "$patch")
done

exit $failed
