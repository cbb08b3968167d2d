#!/usr/bin/env bash
# Puts each defect of tests/support/mutants into a copy of HEAD, and runs the tests that must find it. Each patch names those tests:
#
#   Tests: PROJECT CLASS    a class of unit tests, which `eng/test.sh` also runs
#   Simulation: ARGUMENTS   Praetor.Simulation with these arguments; the output names the seed and the step that found the defect
#   Faults: SECONDS         real servers under faults, whose clients' histories must be linearizable (Praetor.EndToEnd/Faults)
#
# A patch changes the bodies of methods in one project of src/. Only that project is compiled again.
# The last line is `N passed, N failed`. A test fails if the defect survives it, or if the defect does not compile.
#
# Usage: eng/mutants.sh [NAME...]    for example: eng/mutants.sh F0 P3
set -euo pipefail
cd "$(dirname "$0")/.."
# Each patch names a number of seeds that is known to find its defect. Other seeds could miss the defect.
unset PRAETOR_SEED

patches=("$PWD"/tests/support/mutants/*.patch)
if [ $# -gt 0 ]; then mapfile -t patches < <(printf "$PWD/tests/support/mutants/%s.patch\n" "$@"); fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
git archive HEAD | tar -x -m -C "$work"
cd "$work"
passed=0
failed=0

build() {
  dotnet build "$@" -p:TreatWarningsAsErrors=false -v quiet -clp:ErrorsOnly >build.log 2>&1 && return
  cat build.log
  echo "The build failed: dotnet build $*" >&2
  return 2
}

# projects_of PATCH: the directories of the projects whose programs run for this mutant.
projects_of() {
  sed -nE -e 's|^Tests: ([^ ]+) .*|tests/unit/\1|p' -e 's|^Simulation: .*|tests/simulation/Praetor.Simulation|p' \
    -e 's|^Faults: .*|src/Praetor\ntests/end-to-end/Praetor.EndToEnd|p' "$1"
}

# mutated PROJECT: copies the project's original output, puts the defective assembly into the copy, and prints the copy's directory.
mutated() {
  local copy=$work/artifacts/bin/$1/mutant
  rm -rf "$copy"
  cp -r "artifacts/bin/$1/original" "$copy"
  # The assembly of the project Praetor is praetor.dll.
  find "artifacts/bin/$changed/debug" -iname "$changed.dll" -exec cp {} "$copy/" \;
  echo "$copy"
}

# expect_failure PATTERN COMMAND...: the defect is found if the command fails and prints a line that matches the pattern.
expect_failure() {
  if ! "${@:2}" >run.log 2>&1 && grep -qE -- "$1" run.log; then
    echo "$name: found by $(grep -m 1 -E -- "$1" run.log | sed 's/^ *//' | cut -c 1-200)"
    passed=$((passed + 1))
  else
    tail -n 20 run.log
    echo "[FAIL] $name survived: ${*:2}"
    failed=$((failed + 1))
  fi
}

# run_test KIND ARGUMENTS...: runs one line of a patch's header.
run_test() {
  case $1 in
  Tests:) expect_failure '\[FAIL\]' dotnet "$(mutated "$2")/$2.dll" -noColor -stopOnFail -trait- Needs=Go -class "*$3" ;;
  Simulation:) expect_failure '^FAILED ' dotnet "$(mutated Praetor.Simulation)/Praetor.Simulation.dll" "${@:2}" ;;
  Faults:)
    expect_failure 'is not linearizable' env PRAETOR_BINARY="$(mutated Praetor)/praetor" PRAETOR_FAULT_SECONDS="$2" \
      dotnet artifacts/bin/Praetor.EndToEnd/debug/Praetor.EndToEnd.dll -noColor -class '*FaultTests'
    ;;
  esac
}

echo "Building the tests without defects. This takes a few minutes."
mapfile -t projects < <(for patch in "${patches[@]}"; do projects_of "$patch"; done | sort -u)
{
  echo '<Solution>'
  for project in "${projects[@]}"; do echo "<Project Path=\"$project/${project##*/}.csproj\" />"; done
  echo '</Solution>'
} >Mutants.slnx
build Mutants.slnx
# The defective assemblies stay in the directories `debug`. These copies keep them from reaching a later mutant's tests.
for project in "${projects[@]##*/}"; do cp -r "artifacts/bin/$project/debug" "artifacts/bin/$project/original"; done

for patch in "${patches[@]}"; do
  name=$(basename "$patch" .patch)
  changed=$(sed -nE 's|^\+\+\+ b/src/([^/]+)/.*|\1|p' "$patch" | sort -u)
  git apply "$patch"
  mapfile -t lines < <(grep -E '^(Tests|Simulation|Faults): ' "$patch")
  if build "src/$changed" --no-restore --no-dependencies; then
    for line in "${lines[@]:?names no test}"; do
      # shellcheck disable=SC2086
      run_test $line
    done
  else
    echo "[FAIL] $name does not compile"
    failed=$((failed + 1))
  fi
  git apply --reverse "$patch"
done

echo "$passed passed, $failed failed"
[ "$failed" -eq 0 ]
