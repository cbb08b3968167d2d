#!/usr/bin/env bash
# The stages of the tests, a function stage_NAME each. eng/test.sh calls this file with one name, and sums up what the stages count.
set -euo pipefail
cd "$(dirname "$0")/.."
run=${PRAETOR_RUN:?call eng/test.sh STAGE}

# Unit tests with a slice of each simulation, the repository's own rules, and three real servers with a client agent.
stage_quick() {
  once build
  local project
  # Two at a time: the longest test of a project often computes alone. Those with the longest tests begin.
  for project in $(printf '%s\n' tests/unit/Praetor.{Consensus,State,Server}.Tests tests/unit/*.Tests tests/unit/Praetor.Tidy | awk '!seen[$0]++'); do
    while [ "$(jobs -rp | wc -l)" -ge 2 ]; do wait -n || true; done
    xunit "${project#tests/unit/}" -trait- Needs=Go &
  done
  wait
  xunit Praetor.EndToEnd -trait Needs=Nothing
}

stage_format() {
  dotnet tool restore >/dev/null
  check dotnet csharpier check .
  for patch in tests/support/mutants/*.patch; do check git apply --check "$patch"; done
}

# A build of its own, with a compiler process of its own, so that it can run beside other stages at a lower priority.
stage_analyzers() {
  check dotnet build Praetor.slnx -p:RunAnalyzers=true -p:RestoreLockedMode=true -p:ArtifactsPath="$PWD/artifacts/analyzing" \
    -p:SharedCompilationId=praetor-analyzers -warnaserror -clp:ErrorsOnly -v quiet
}

stage_deploy() {
  eng/setup.sh deploy
  check eng/lint-deploy.sh
}

# Beside Go's crypto/x509 and text/template, and beside a partner on HashiCorp's own libraries.
stage_go() {
  eng/setup.sh native go
  once build
  partner
  for name in Certificates Consensus Grpc Templates; do xunit "Praetor.$name.Tests" -trait Needs=Go; done
  published
  # These parts need no particular server to stay the leader, so a loaded machine only makes them slower.
  local parts="rpc removals client replay"
  [ "${PRAETOR_TESTS:-}" != full ] || parts=""
  PARTS=$parts check tests/end-to-end/peer/prove.sh "$PRAETOR_BINARY"
}

# The published executable under real clients, the golden replays and the field cases.
stage_end-to-end() {
  eng/setup.sh native go clients
  [ "${PRAETOR_TESTS:-}" != full ] || eng/setup.sh other-tools
  once build
  partner
  published
  xunit Praetor.EndToEnd
  local recordings=(--only 'upstream-*,router-*,intentions-l7-*,stream-intention-*,peer-failover,protocol/acl-*')
  [ "${PRAETOR_TESTS:-}" != full ] || recordings=()
  check dotnet artifacts/bin/Praetor.XdsReplay/debug/Praetor.XdsReplay.dll --binary "$PRAETOR_BINARY" "${recordings[@]}"
  local bootstraps=(proxy-defaults-config ingress-gateway grpc-tls template)
  [ "${PRAETOR_TESTS:-}" != full ] || bootstraps=()
  if unshare --net true 2>/dev/null; then
    check tests/recordings/bootstraps/run "$PRAETOR_BINARY" "${bootstraps[@]}"
  else
    echo "left out: this machine permits no network namespaces, in which Envoy's bootstraps are replayed"
  fi
}

stage_templates() {
  eng/setup.sh native
  published
  if ! unshare --net --pid --fork --mount-proc true 2>/dev/null; then
    echo "left out: this machine permits no namespaces"
  elif [ "${PRAETOR_TESTS:-}" = full ]; then
    eng/setup.sh template-partners
    PATH=$PWD/artifacts/programs/vault/bin:$PWD/artifacts/programs/nomad/bin:$PATH
    check tests/recordings/templates/run "$PRAETOR_BINARY"
    check tests/recordings/templates/programs.py "$PRAETOR_BINARY"
  else
    check tests/recordings/templates/run "$PRAETOR_BINARY" --quick --without vault --without nomad
  fi
}

# Traffic through the built-in proxy. Each push runs the scenarios that need no long wait and no large transfer.
stage_traffic() {
  eng/setup.sh native traffic
  published
  if ! unshare --net true 2>/dev/null; then
    echo "left out: this machine permits no network namespaces"
  elif [ "${PRAETOR_TESTS:-}" = full ]; then
    eng/setup.sh proxy-partners
    for program in consul traefik grpcurl; do PATH=$PWD/artifacts/programs/$program/bin:$PATH; done
    check tests/end-to-end/traffic/run "$PRAETOR_BINARY"
  else
    check tests/end-to-end/traffic/run "$PRAETOR_BINARY" -j 3 beyond intentions caller upstream-wrong-identity tcp-half-close http-messages http-own-answers \
      http-odd-requests grpc websocket router-paths retry-on-status resolver-failover ingress-hosts terminating-tls api-gateway-tls \
      normalization-settings pages-and-causes refuses-what-it-lacks deny-ends-open-traffic without peering-http peering-through-gateways
  fi
}

stage_packages() {
  eng/setup.sh native packages
  published
  eng/package.sh artifacts/publish
  if unshare --mount true 2>/dev/null; then
    check tests/end-to-end/packages/deb.sh artifacts/publish/praetor_*.deb
  else
    echo "left out: this machine permits no mounts, on which the package is installed"
  fi
  if unshare --net ip link add probe type veth 2>/dev/null; then
    check tests/end-to-end/packages/entrypoint.sh "$PRAETOR_BINARY"
  else
    echo "left out: this machine permits no network namespace, in which the container's entry point runs"
  fi
}

# The NuGet packages. They have a solution of their own, so that `quick` neither restores nor builds them.
stage_dotnet() {
  eng/setup.sh native
  once build
  published
  dotnet build packages/Packages.slnx -p:RunAnalyzers=true -p:RestoreLockedMode=true -clp:ErrorsOnly -v quiet
  # The tests mostly wait.
  OUTPUT=artifacts/dotnet xunit Tests -maxThreads 4 -trait- Needs=Time
  [ "${PRAETOR_TESTS:-}" = full ] || return 0
  OUTPUT=artifacts/dotnet xunit Tests -trait Needs=Time
  eng/setup.sh consul
  OUTPUT=artifacts/dotnet PRAETOR_BINARY=$PWD/artifacts/programs/consul/bin/consul xunit Tests -trait- Needs=Consul1.9
  eng/pack.sh
  dotnet build samples/Tests -clp:ErrorsOnly -v quiet
  OUTPUT=artifacts/samples xunit Tests
}

stage_console() {
  eng/setup.sh native console
  published
  check eng/envoy-descriptors.sh --check
  eng/console.sh 2>&1 | tee "$run/console" || true
  sed -nE 's/^console: ([0-9]+) ok, ([0-9]+) not ok$/\1 \2/p' "$run/console" | grep . >>"$run/counts"
}

# Each agent has a network namespace, which takes root.
stage_walkthroughs() {
  eng/setup.sh native go clients other-tools mesh s3 firewalls clocks
  partner
  published
  if ! ip netns add praetor-probe 2>/dev/null; then
    echo "left out: this machine permits no network namespaces"
    return
  fi
  ip netns del praetor-probe
  for walk in tests/end-to-end/walkthroughs/*.sh; do
    [ "${walk##*/}" != lib.sh ] || continue
    echo "= ${walk##*/}"
    check "$walk"
  done
}

# A real Docker engine in namespaces of its own, which takes root.
stage_containers() {
  if ! unshare --net --mount --pid --cgroup --fork true 2>/dev/null; then
    echo "left out: this machine permits no namespaces, in which the container engine runs"
    return
  fi
  eng/setup.sh native containers
  published
  export PRAETOR_BASE=$PWD/artifacts/debian.tar
  if [ ! -e "$PRAETOR_BASE" ]; then
    mmdebstrap --quiet --variant=essential --include=apt,ca-certificates,tini,passwd bookworm "$run/debian.tar"
    mv "$run/debian.tar" "$PRAETOR_BASE"
  fi
  for case in tests/end-to-end/containers/*[^y]; do
    echo "= ${case##*/}"
    check python3 -B "$case" "$PRAETOR_BINARY"
  done
}

stage_mutants() {
  eng/setup.sh clients
  check eng/mutants.sh
}

stage_hunts() {
  for hunt in "disk --seeds 10000" "raft --seeds 1000" "restore --seeds 1000" "catch-up --seeds 100" "peering --seeds 100" "members --seeds 2000" "gossip-fuzz --count 1000000"; do
    echo "= $hunt"
    # shellcheck disable=SC2086
    check dotnet run -c Release --project tests/simulation/Praetor.Simulation -- --scenario $hunt
  done
}

# once COMMAND...: runs it unless an earlier stage of this run has.
once() {
  local mark=$run/done-${1##*/}
  [ -e "$mark" ] || "$@"
  touch "$mark"
}

build() {
  echo "Building. The first time this takes a minute or two."
  # Optimized, because the simulations and property tests take most of their time in our own code.
  dotnet build Praetor.slnx -p:Optimize=true -p:RestoreLockedMode=true -clp:ErrorsOnly -v quiet
}

# What is tested end to end is what is shipped.
published() {
  once eng/publish.sh artifacts/publish
  export PRAETOR_BINARY="$PWD/artifacts/publish/praetor"
}

partner() {
  export PRAETOR_PEER="$PWD/artifacts/peer/peer"
  mkdir -p artifacts/peer
  once tests/end-to-end/peer/build.sh "$PRAETOR_PEER"
}

# check COMMAND...: counts as one test.
check() {
  if "$@"; then
    echo "1 0" >>"$run/counts"
  else
    echo "0 1" >>"$run/counts"
    echo "[FAIL] $*" >>"$run/failures"
  fi
}

# xunit PROJECT [FILTER...]: a skipped test counts as failed, since a missing program is no reason to pass. So does a filter that finds no test.
xunit() {
  local out status=0 total errors failures skipped bad
  out=$(mktemp -p "$run")
  dotnet "${OUTPUT:-artifacts}/bin/$1/debug/$1.dll" -noColor -noLogo "${@:2}" >"$out" 2>&1 || status=$?
  grep -vE '^ *(Starting|Finished|Discovering|Discovered):|^=== TEST' "$out" | tail -n 200 || true
  grep -F -A 6 "[FAIL]" "$out" | head -n 40 >>"$run/failures" || true
  read -r total errors failures skipped < <(
    sed -nE 's/.*Total: ([0-9]+), Errors: ([0-9]+), Failed: ([0-9]+), Skipped: ([0-9]+).*/\1 \2 \3 \4/p' "$out" | tail -1
  ) || { total=0 errors=0 failures=0 skipped=0; }
  bad=$((errors + failures + skipped))
  if [ "$bad" -eq 0 ] && { [ "$status" -ne 0 ] || [ "$total" -eq 0 ]; }; then
    bad=1
    echo "[FAIL] $1 ran $total tests and ended with $status" >>"$run/failures"
  fi
  echo "$((total - failures - skipped)) $bad" >>"$run/counts"
}

"stage_$1"
