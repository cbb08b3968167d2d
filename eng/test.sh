#!/usr/bin/env bash
# Runs every test: set-up of a fresh machine, formatting, a build with warnings as errors, then the test projects one
# after another. Ends with a line `N passed, N failed`; the exit code says the same.
#
#   eng/test.sh         what every push runs: unit tests, a slice of each simulation, golden replays, end to end
#   eng/test.sh full    the same with a hundred crashes, the walk-throughs, all field cases, all proofs with a Go partner, the mutants
#                       built and hunted, and thousands of seeds
set -euo pipefail
cd "$(dirname "$0")/.."
export PRAETOR_TESTS="${1:-fast}" DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
export CI="${CI:-true}"

passed=0
failed=0
failing=""

eng/setup.sh

echo "== format"
dotnet tool restore >/dev/null
if dotnet csharpier check . >/tmp/praetor-format.$$ 2>&1; then passed=$((passed + 1)); else
  cat /tmp/praetor-format.$$
  failed=$((failed + 1))
fi
rm -f /tmp/praetor-format.$$

echo "== lint deploy/"
if eng/lint-deploy.sh; then passed=$((passed + 1)); else failed=$((failed + 1)); fi

echo "== build"
dotnet restore --locked-mode Praetor.slnx -v quiet
# Optimized, because the simulations and property tests take most of their time in our own code.
dotnet build --no-restore Praetor.slnx -p:Optimize=true -warnaserror -clp:ErrorsOnly -v quiet

echo "== mutants apply"
for patch in tests/mutants/*.patch; do
  if git apply --check "$patch"; then passed=$((passed + 1)); else failed=$((failed + 1)); fi
done
if [ "$PRAETOR_TESTS" = full ]; then
  if eng/mutants.sh; then passed=$((passed + 1)); else failed=$((failed + 1)); fi
  for hunt in "disk --seeds 10000" "raft --seeds 1000" "restore --seeds 1000" "catch-up --seeds 100" "gossip-fuzz --count 1000000"; do
    echo "== hunt $hunt"
    # shellcheck disable=SC2086
    if dotnet run -c Release --project tests/Praetor.Simulation -- --scenario $hunt; then passed=$((passed + 1)); else failed=$((failed + 1)); fi
  done
fi

echo "== publish"
# What is tested end to end is what is shipped.
eng/publish.sh artifacts/publish packages
export PRAETOR_BINARY="$PWD/artifacts/publish/praetor"

echo "== packages"
if unshare --mount true 2>/dev/null; then
  if tests/packages/deb.sh artifacts/publish/praetor_*.deb; then passed=$((passed + 1)); else failed=$((failed + 1)); fi
else
  echo "left out: this machine permits no mounts, on which the package is installed"
fi
if unshare --net ip link add probe type veth 2>/dev/null; then
  if tests/packages/entrypoint.sh "$PRAETOR_BINARY"; then passed=$((passed + 1)); else failed=$((failed + 1)); fi
else
  echo "left out: this machine permits no network namespace, in which the container's entry point runs"
fi

echo "== peer"
# The test partner on HashiCorp's own libraries.
export PRAETOR_PEER="$PWD/artifacts/peer/peer"
mkdir -p artifacts/peer
tests/peer/build.sh "$PRAETOR_PEER"
# These parts need no particular server to stay the leader, so a loaded machine only makes them slower.
parts="rpc removals client replay"
[ "$PRAETOR_TESTS" != full ] || parts=""
if PARTS=$parts tests/peer/prove.sh "$PRAETOR_BINARY"; then passed=$((passed + 1)); else failed=$((failed + 1)); fi

echo "== walk-throughs"
# Each agent has a network namespace, which takes root. A machine that permits none still runs all other tests.
if [ "$PRAETOR_TESTS" != full ]; then
  echo "left out: they run with eng/test.sh full, and each by itself: tests/walkthroughs/NAME.sh"
elif ip netns add praetor-probe 2>/dev/null; then
  ip netns del praetor-probe
  for walk in tests/walkthroughs/*.sh; do
    [ "${walk##*/}" != lib.sh ] || continue
    echo "= ${walk##*/}"
    if "$walk"; then passed=$((passed + 1)); else failed=$((failed + 1)); fi
  done
else
  echo "left out: this machine permits no network namespaces"
fi

count() { sed -nE "s/.*Total: ([0-9]+), Errors: ([0-9]+), Failed: ([0-9]+), Skipped: ([0-9]+).*/\1 \2 \3 \4/p" "$1" | tail -1; }

for project in tests/*/*.csproj; do
  name=$(basename "$project" .csproj)
  case "$name" in *.Tests | Praetor.Tidy | Praetor.EndToEnd) ;; *) continue ;; esac
  echo "== $name"
  out=$(mktemp)
  status=0
  dotnet run --project "$project" --no-build -- -noColor >"$out" 2>&1 || status=$?
  read -r total errors failures skipped < <(count "$out") || true
  grep -vE '^ *(Starting|Finished|Discovering|Discovered):' "$out" | tail -n 200
  if [ -z "${total:-}" ]; then
    failed=$((failed + 1))
  else
    # A skipped test counts as failed: a missing program is no reason to pass.
    bad=$((errors + failures + skipped))
    [ "$status" -ne 0 ] && [ "$bad" -eq 0 ] && bad=1
    failed=$((failed + bad))
    passed=$((passed + total - failures - skipped))
  fi
  failing+=$(grep -F -A 6 "[FAIL]" "$out" | head -n 40 || true)
  unset total
  rm -f "$out"
done

echo "== console"
out=$(mktemp)
eng/console.sh 2>&1 | tee "$out" || true
read -r good bad < <(sed -nE 's/^console: ([0-9]+) ok, ([0-9]+) not ok$/\1 \2/p' "$out") || { good=0 bad=1; }
passed=$((passed + good))
failed=$((failed + bad))
rm -f "$out"

# Again at the end, where a log that was cut still shows it.
[ -z "$failing" ] || echo "$failing"
echo "$passed passed, $failed failed"
[ "$failed" -eq 0 ]
