#!/usr/bin/env bash
# The stages of the tests. Each stage is a function stage_NAME. eng/test.sh calls this file with one name, and adds up the counts.
# Stages run beside each other, so they must not share ports. A stage that lacks a program or a permission fails.
set -euo pipefail
cd "$(dirname "$0")/.."
run=${PRAETOR_RUN:?call eng/test.sh STAGE}
network=()

# Unit tests with a slice of each simulation, the repository's own rules, and three real servers with a client agent.
stage_quick() {
  once build
  echo "Running the unit tests. The longest projects take about a minute, and each project prints its result when it has finished."
  local project
  # Three projects run at a time, because many tests wait or use only one core. The longest projects begin.
  for project in $(printf '%s\n' tests/unit/Praetor.{TestKit,Consensus,Server,Xds}.Tests tests/unit/* | awk '!seen[$0]++'); do
    while [ "$(jobs -rp | wc -l)" -ge 3 ]; do sleep 0.2; done
    {
      xunit "${project##*/}" -trait- Needs=Go
      touch "$run/${project##*/}.counted"
    } &
  done
  wait
  # Each call counts its own failures. A call that was killed has counted nothing, and fails the stage here.
  # `wait PID` cannot tell that, because bash forgets an exit status when the kernel reuses the PID.
  for project in tests/unit/*; do ls "$run/${project##*/}.counted" >/dev/null; done
  xunit Praetor.EndToEnd -trait Needs=Nothing
}

# The executable under real clients and faults, and the replay of Consul's recorded HTTP and DNS responses.
stage_end-to-end() {
  eng/setup.sh go clients
  once build
  use_go_partner
  use_executable
  xunit Praetor.EndToEnd
}

stage_regressions() {
  eng/setup.sh clients native firewalls
  if is_full; then eng/setup.sh other-tools; fi
  use_executable
  # The trial takes too long for CI, but the tests of its rules do not.
  once build
  pytest -n 4 tests/recordings/observations tests/end-to-end/regressions tests/end-to-end/trial tests/support/harness
}

# Mistakes of operators, after which the cluster must recover at least as well as Consul. CI runs four of them.
stage_accidents() {
  eng/setup.sh clients
  if is_full; then eng/setup.sh firewalls; fi
  use_executable
  pytest -n 4 tests/end-to-end/accidents
}

# Traffic through the built-in proxy. CI runs the scenarios that need no long wait and no large transfer.
stage_traffic() {
  eng/setup.sh traffic
  use_executable
  if is_full; then
    eng/setup.sh proxy-partners
    for program in consul traefik grpcurl aspire-dashboard; do PATH=$PWD/artifacts/programs/$program/bin:$PATH; done
  fi
  pytest -n 3 tests/end-to-end/traffic
}

# Compares the constants of MemoryCosts with the heap. It needs the ordinary build, because it loads a probe into the process.
stage_memory() {
  eng/setup.sh clients
  once build
  once precompile
  PRAETOR_BINARY=$PWD/artifacts/precompiled/praetor pytest -n 2 tests/end-to-end/memory_costs
}

# Replays of Consul's xDS responses and of its bootstrap files for Envoy.
stage_xds() {
  eng/setup.sh xds
  once build
  use_executable
  use_own_network
  local recordings=(--only 'upstream-*,router-*,intentions-l7-*,stream-intention-*,peer-failover,protocol/acl-*,protocol/wildcard-*')
  recordings+=(--only 'transparent-dialed-*,*-keeps-tagged-address,*-without-protocol,extension-ext-authz-*')
  recordings+=(--only 'generated-*-tame-160,generated-*-tame-691,generated-api-gateway-tame-146')
  local bootstraps=(proxy-defaults-config ingress-gateway grpc-tls template)
  if is_full; then recordings=() bootstraps=(); fi
  tar -xJf tests/recordings/xds/generated.tar.xz -C "$run"
  recordings+=(--recordings tests/recordings/xds/recordings --recordings "$run/generated")
  # More agents that start at once beside another stage can exceed the 8 s that establishing a peering may take.
  check "${network[@]}" dotnet artifacts/bin/Praetor.XdsReplay/debug/Praetor.XdsReplay.dll --jobs 2 --binary "$PRAETOR_BINARY" "${recordings[@]}"
  suite tests/recordings/bootstraps/run "$PRAETOR_BINARY" "${bootstraps[@]}"
}

stage_templates() {
  require_namespaces --net --pid --fork --mount-proc
  use_executable
  if is_full; then
    eng/setup.sh template-partners
    PATH=$PWD/artifacts/programs/vault/bin:$PWD/artifacts/programs/nomad/bin:$PATH
    suite tests/recordings/templates/run "$PRAETOR_BINARY"
    check tests/recordings/templates/programs.py "$PRAETOR_BINARY"
  else
    suite tests/recordings/templates/run "$PRAETOR_BINARY" --quick --without vault --without nomad
  fi
}

# Comparisons with Go's crypto/x509 and text/template, and with a partner on HashiCorp's own libraries.
stage_go() {
  eng/setup.sh go
  once build
  use_go_partner
  for name in Certificates Consensus Grpc Templates; do xunit "Praetor.$name.Tests" -trait Needs=Go; done
  use_executable
  # These parts need no particular server to stay the leader, so a loaded machine only makes them slower.
  local parts="rpc removals client replay"
  if is_full; then parts=""; fi
  PARTS=$parts check tests/end-to-end/go-partner/prove.sh "$PRAETOR_BINARY"
}

# The NuGet packages. They have a solution of their own, so that `quick` neither restores nor builds them.
stage_dotnet() {
  once build
  use_executable
  use_own_network
  # With a second network, an agent can appear to be on another host.
  network+=(sh -c 'ip address add 192.0.2.1/24 dev lo && exec "$@"' sh)
  dotnet build packages/Packages.slnx -p:RunAnalyzers=true -clp:ErrorsOnly -v quiet
  OUTPUT=artifacts/dotnet xunit Generator
  # The tests mostly wait.
  OUTPUT=artifacts/dotnet xunit Tests -maxThreads 4 -trait- Needs=Time
  is_full || return 0
  check eng/check-client-growth.sh
  OUTPUT=artifacts/dotnet xunit Tests -trait Needs=Time
  eng/setup.sh consul
  OUTPUT=artifacts/dotnet PRAETOR_BINARY=$PWD/artifacts/programs/consul/bin/consul xunit Tests -trait- Needs=Consul1.9
}

# The samples, which are built from the packed packages: for .NET 11, for .NET 8, and with NativeAOT.
stage_samples() {
  eng/setup.sh native
  use_own_network
  export TreatWarningsAsErrors=true
  RepositoryUrl=https://github.com/example/praetor eng/pack.sh
  local quiet=(-clp:ErrorsOnly -v quiet) published=$PWD/artifacts/samples/published
  for sample in Orders Storefront Worker; do
    dotnet publish "samples/$sample" -p:SampleFramework=net8.0 --self-contained -o "$published/net8.0" "${quiet[@]}"
  done
  dotnet publish samples/Orders -p:PublishAot=true -o "$published/native" "${quiet[@]}"
  dotnet build samples/Tests "${quiet[@]}"
  OUTPUT=artifacts/samples xunit Tests
}

# The web UI in Chromium.
stage_web-ui() {
  eng/setup.sh web-ui
  use_executable
  suite eng/web-ui.sh
}

# The files for systemd, containers and Prometheus.
stage_deploy() {
  require_namespaces --net
  eng/setup.sh deploy
  use_executable
  check eng/lint-deploy.sh
  check promtool test rules tests/end-to-end/packages/alerts.test.yml
  if is_full; then
    eng/setup.sh workflows
    check artifacts/programs/actionlint/bin/actionlint
  fi
  check tests/end-to-end/packages/entrypoint.sh "$PRAETOR_BINARY"
}

# The documentation site, whose build checks every link and anchor.
stage_docs() {
  check eng/docs.sh
}

# The layout of the code, and whether generated files and the patches of the mutants are up to date.
stage_format() {
  eng/setup.sh format
  dotnet tool restore >/dev/null
  check dotnet csharpier check .
  check artifacts/programs/ruff/bin/ruff format --check
  check artifacts/programs/ruff/bin/ruff check
  check check_python_types
  check lint_shell_scripts
  check eng/locks.sh check
  check eng/envoy-descriptors.sh --check
  for patch in tests/support/mutants/*.patch tests/end-to-end/trial/defects.patch; do check git apply --check "$patch"; done
}

# The build with the .NET analyzers, which include those for trimming and NativeAOT. .ci/run turns them on for `quick` instead.
stage_analyzers() {
  RunAnalyzers=true check build
}

# The executable that is shipped.
stage_native() {
  once publish
  check artifacts/publish/praetor version
}

# The .deb package and the runbook under real systemd.
stage_packages() {
  eng/setup.sh packages clients
  use_systemd
  use_native_executable
  eng/package.sh "$run/packages" "$PRAETOR_BINARY"
  suite tests/end-to-end/packages/deb.sh "$run"/packages/*.deb
  check tests/end-to-end/packages/runbook.sh "$run"/packages/*.deb
}

# The files that eng/release.sh has built into the directory PRAETOR_RELEASE. It runs only when it is named.
stage_release() {
  local release
  release=$(realpath "${PRAETOR_RELEASE:?set it to the directory of a release}")
  eng/setup.sh packages release-checks
  use_systemd
  debian_root artifacts/debian-arm64.tar --variant=extract --architectures=arm64 --include=libc6,libssl3 bookworm
  suite tests/end-to-end/packages/release-files.sh "$release"

  mkdir "$run"/{amd64,arm64}
  tar -xf "$release"/*_linux_amd64.tar.gz -C "$run/amd64"
  tar -xf "$release"/*_linux_arm64.tar.gz -C "$run/arm64"
  tar -xf artifacts/debian-arm64.tar -C "$run/arm64" --exclude ./dev
  check tests/end-to-end/platforms/smoke.sh linux "$run/amd64/praetor"
  check tests/end-to-end/platforms/smoke.sh linux qemu-aarch64-static -L "$run/arm64" "$run/arm64/praetor"
  suite tests/end-to-end/packages/install-guide.sh "$release"
}

# The guides and other tasks of operators. Each agent has a network namespace.
stage_walkthroughs() {
  require_namespaces --net --mount --pid --fork
  eng/setup.sh go clients other-tools mesh s3 firewalls clocks packages
  use_go_partner
  use_native_executable
  for walk in tests/end-to-end/walkthroughs/*.sh; do
    [ "${walk##*/}" != lib.sh ] || continue
    echo "= ${walk##*/}"
    check "$walk"
  done
}

# A real Docker engine in namespaces of its own.
stage_containers() {
  require_namespaces --net --mount --pid --cgroup --fork
  eng/setup.sh containers
  use_native_executable
  PRAETOR_BASE=$(eng/image-base.sh amd64)
  export PRAETOR_BASE
  pytest tests/end-to-end/containers -v
}

# The acceptance test for overload. It measures latencies, so it runs alone.
stage_overload() {
  eng/setup.sh clients
  use_executable
  # With -rP, pytest also prints the figures of the tests that have passed.
  pytest tests/end-to-end/overload -v -rfEsP
}

# One server has a lasting fault, and applications must not notice it. The tests measure latencies, so the stage runs alone.
stage_partial-faults() {
  eng/setup.sh clients firewalls
  use_executable
  pytest -n 4 tests/end-to-end/partial_faults
}

# The production trial of docs/reliability.md. It takes half an hour, so it runs only when it is named.
stage_trial() {
  eng/setup.sh packages clients vault
  once build
  use_systemd
  use_native_executable
  eng/package.sh "$run/trial" "$PRAETOR_BINARY"
  suite tests/end-to-end/trial/run "$run"/trial/*.deb
}

# The image and the Helm chart on a real Kubernetes node. It needs version 1 of control groups, so it runs only when it is named.
stage_kubernetes() {
  require_namespaces --net --mount --pid --cgroup --fork
  eng/setup.sh image kubernetes
  use_native_executable
  eng/image.sh "$PRAETOR_BINARY" amd64 "$run/image.tar"
  for program in kubernetes-{server,node,client,helm} etcd coredns; do PATH=$PWD/artifacts/programs/$program/bin:$PATH; done
  suite tests/end-to-end/kubernetes/run "$PRAETOR_BINARY" "$run/image.tar"
}

# Coverage-guided fuzzing of the code that reads from the network before any authentication.
stage_fuzz() {
  eng/setup.sh fuzz
  once build
  for target in gossip dns rpc http1; do check eng/fuzz.sh "$target"; done
}

stage_mutants() {
  eng/setup.sh clients
  suite eng/mutants.sh
}

# The simulations with many more seeds than the unit tests use.
stage_simulations() {
  once build
  local simulations=(
    "disk --seeds 10000" "raft --seeds 1000" "restore --seeds 1000" "catch-up --seeds 100"
    "servers --seeds 1000" "agent --seeds 200" "expiry --seeds 100" "stream --seeds 100" "versions --seeds 200"
    "recovery --seeds 1000" "partial-faults --seeds 1000"
    "mesh --seeds 100" "peering --seeds 100" "members --seeds 2000" "gossip-fuzz --count 1000000"
  )
  for simulation in "${simulations[@]}"; do
    echo "= $simulation"
    # shellcheck disable=SC2086
    check dotnet artifacts/bin/Praetor.Simulation/debug/Praetor.Simulation.dll --scenario $simulation
  done
}

is_full() { [ "${PRAETOR_TESTS:-}" = full ]; }

# once FUNCTION: runs the function unless another stage of this run has done so. It waits while another stage is running the function.
once() {
  (
    # Stages run beside each other only on Linux. macOS runs `quick` alone, and has no flock.
    if command -v flock >/dev/null; then flock 9; fi
    if [ ! -e "$run/$1.done" ]; then "$1" 9>&-; fi
    touch "$run/$1.done"
  ) 9>"$run/$1.lock"
}

build() {
  [ -z "${PRAETOR_BUILT:-}" ] || return 0
  echo "Building. The first build takes a few minutes, and prints only errors."
  dotnet build Praetor.slnx ${RunAnalyzers:+-warnaserror} -clp:ErrorsOnly -v quiet
}

# Tests need no annotations. Neither do the files of eng/untyped-python.txt, which are older than this check.
check_python_types() {
  local files
  mapfile -t files < <(git ls-files '*.py' ':!tests' | grep -vxFf eng/untyped-python.txt)
  [ "${#files[@]}" -gt 0 ] || return 0
  eng/setup.sh types &&
    MYPYPATH=bench artifacts/programs/mypy/bin/mypy --strict --allow-untyped-calls --follow-imports=silent --cache-dir artifacts/mypy "${files[@]}"
}

# Finds the scripts by their names and by their first lines.
lint_shell_scripts() {
  {
    git ls-files '*.sh' '*.bash'
    git grep -InE '^#!.*[/ ](ba|da)?sh( |$)' | sed -n 's/:1:#!.*//p'
  } | sort -u | xargs -d '\n' shellcheck
}

precompile() { eng/precompile.sh artifacts/precompiled; }

publish() {
  eng/setup.sh native
  TreatWarningsAsErrors=true eng/publish.sh artifacts/publish
}

build_go_partner() {
  mkdir -p artifacts/go-partner
  tests/end-to-end/go-partner/build.sh artifacts/go-partner/go-partner
}

# Sets PRAETOR_BINARY unless the user has set it: to the native executable for `full`, and otherwise to the ordinary build.
use_executable() {
  if is_full; then
    use_native_executable
  elif [ -z "${PRAETOR_BINARY:-}" ]; then
    once build
    once precompile
    export PRAETOR_BINARY=$PWD/artifacts/precompiled/praetor
    # By default, .NET compiles a method again after 30 calls. That is a third of the work of a short-lived agent.
    export DOTNET_TC_CallCountThreshold=0x1000
  fi
}

use_native_executable() {
  [ -z "${PRAETOR_BINARY:-}" ] || return 0
  once publish
  export PRAETOR_BINARY=$PWD/artifacts/publish/praetor
}

use_go_partner() {
  once build_go_partner
  export PRAETOR_GO_PARTNER=$PWD/artifacts/go-partner/go-partner
}

use_systemd() {
  require_namespaces --net --mount --pid --cgroup --fork
  eng/setup.sh systemd
  export PRAETOR_SYSTEMD_ROOT=$PWD/artifacts/debian-systemd.tar
  debian_root "$PRAETOR_SYSTEMD_ROOT" --variant=apt --include=systemd,dbus,iproute2,libssl3t64,passwd trixie
}

# debian_root FILE OPTION... SUITE: makes a tar file of a Debian system with mmdebstrap, unless the file exists.
debian_root() {
  [ ! -e "$1" ] || return 0
  mkdir -p artifacts
  mmdebstrap --quiet --format=tar "${@:2}" "$1.$$"
  mv "$1.$$" "$1"
}

# Gives each later test command of the stage a network namespace, in which no other stage can take its ports.
use_own_network() {
  require_namespaces --net
  network=(unshare --net sh -c 'ip link set lo up && exec "$@"' sh)
}

# require_namespaces OPTION...: fails the stage unless `unshare OPTION...` is permitted.
require_namespaces() {
  unshare "$@" true && return
  echo "This stage needs Linux namespaces (unshare $*). Run it as root. In a container, also grant CAP_SYS_ADMIN and CAP_NET_ADMIN." >&2
  exit 1
}

# check COMMAND...: counts the command as one test.
check() {
  if "$@"; then
    echo "1 0" >>"$run/counts"
  else
    echo "0 1" >>"$run/counts"
    echo "[FAIL] $*" >>"$run/failures"
  fi
}

# suite COMMAND...: counts the tests of a command whose last line is `N passed, N failed`. A command that runs no test fails.
suite() {
  local out status=0 passed failed
  out=$(mktemp -p "$run")
  "$@" 2>&1 | tee "$out" || status=$?
  read -r passed failed < <(tail -n 1 "$out" | sed -nE 's/^([0-9]+) passed, ([0-9]+) failed$/\1 \2/p') || { passed=0 failed=0; }
  if [ "$failed" -eq 0 ] && { [ "$status" -ne 0 ] || [ "$passed" -eq 0 ]; }; then failed=1; fi
  echo "$passed $failed" >>"$run/counts"
  [ "$failed" -eq 0 ] || echo "[FAIL] $failed in $*" >>"$run/failures"
}

# pytest ARGUMENT...: counts the tests from pytest's last line. A skip and a run without tests count as failures.
# An expected failure, which docs/known-issues.md must list, counts neither as passed nor as failed.
pytest() {
  local out status=0 passed failed level=(-m "not full")
  if is_full; then level=(); fi
  require_namespaces --net --mount
  eng/setup.sh pytest
  out=$(mktemp -p "$run")
  artifacts/programs/pytest/bin/pytest --color=no "${level[@]}" "$@" 2>&1 | tee "$out" || status=$?
  read -r passed failed < <(tail -n 1 "$out" | awk '{
    for (i = 2; i <= NF; i++) if ($i ~ /^passed/) passed += $(i - 1); else if ($i ~ /^(failed|error|skipped)/) failed += $(i - 1)
  } END { print passed + 0, failed + 0 }')
  sed -nE 's/^(FAILED|ERROR|SKIPPED) /[FAIL] /p' "$out" >>"$run/failures"
  if [ "$failed" -eq 0 ] && [ "$status" -ne 0 ]; then
    failed=1
    echo "[FAIL] pytest $* exited with $status" >>"$run/failures"
  fi
  echo "$passed $failed" >>"$run/counts"
}

# xunit PROJECT [FILTER...]: a skipped test counts as failed, since a missing program is no reason to pass. So does a filter that finds no test.
xunit() {
  local out status=0 total errors failures skipped bad limit=()
  out=$(mktemp -p "$run")
  # A test that hangs is named in the output and fails, instead of blocking the whole run. macOS has no `timeout`.
  if ! is_full && command -v timeout >/dev/null; then limit=(timeout --foreground 20m); fi
  "${limit[@]}" "${network[@]}" dotnet "${OUTPUT:-artifacts}/bin/$1/debug/$1.dll" -noColor -noLogo -longRunning 300 "${@:2}" >"$out" 2>&1 || status=$?
  grep -avE '^ *(Starting|Finished|Discovering|Discovered):|^=== TEST' "$out" | tail -n 200 || true
  grep -aF -A 30 "[FAIL]" "$out" | head -n 100 >>"$run/failures" || true
  print_repeat_commands "${OUTPUT:-artifacts}/bin/$1/debug/$1.dll" <"$out" >>"$run/failures"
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

# print_repeat_commands ASSEMBLY: reads the output of xunit, and prints a command for each test method that has failed.
print_repeat_commands() {
  local name method settings=""
  for name in PRAETOR_{SEED,TESTS,BINARY,GO_PARTNER}; do
    [ -z "${!name:-}" ] || settings+=$(printf '%s=%q ' "$name" "${!name}")
  done
  sed -nE 's/^ *([[:alnum:]_.+]+).* \[FAIL\]$/\1/p' | sort -u | while read -r method; do
    echo "To repeat this test: ${settings}dotnet $1 -method $method"
  done
}

"stage_$1"
