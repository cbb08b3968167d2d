#!/usr/bin/env bash
# Fuzzes one target with SharpFuzz and AFL++, and fails if an input causes a crash or a hang. Build tests/fuzz/Praetor.Fuzzer first.
#
#   eng/fuzz.sh TARGET     gossip, dns, rpc or http1
#
#   PRAETOR_FUZZ_SECONDS   how long the search runs (default: 600)
#   PRAETOR_SEED           the seed of the mutations (default: 1)
set -euo pipefail
shopt -s nullglob
cd "$(dirname "$0")/.."
target=${1:-}
case "$target" in
gossip) assemblies=(Foundation Model Gossip) ;;
dns) assemblies=(Foundation Dns) ;;
rpc) assemblies=(Foundation Model Rpc Consensus) ;;
http1) assemblies=(Proxy) ;;
*) echo "usage: eng/fuzz.sh gossip|dns|rpc|http1" >&2 && exit 2 ;;
esac
seconds=${PRAETOR_FUZZ_SECONDS:-600}
seed=${PRAETOR_SEED:-1}
out=artifacts/fuzz/$target

# SharpFuzz rewrites the assemblies, so it gets a copy of the build.
rm -rf "$out"
mkdir -p "$out"
cp -r artifacts/bin/Praetor.Fuzzer/debug "$out/bin"
fuzzer=(dotnet "$out/bin/Praetor.Fuzzer.dll")
"${fuzzer[@]}" corpus "$target" "$out/corpus"
dotnet tool restore >/dev/null
for name in "${assemblies[@]}"; do dotnet sharpfuzz "$out/bin/Praetor.$name.dll"; done

echo "Fuzzing $target for $seconds seconds with PRAETOR_SEED=$seed. The log is $out/log."
# AFL++ otherwise requires an instrumented native program, a core of its own, and certain settings of the kernel.
export AFL_SKIP_BIN_CHECK=1 AFL_NO_AFFINITY=1 AFL_SKIP_CPUFREQ=1 AFL_I_DONT_CARE_ABOUT_MISSING_CRASHES=1
# SharpFuzz uses a coverage map of this size.
export AFL_MAP_SIZE=65536
# The timeout of 30 seconds includes the start of .NET on a busy host. An input of 16 KiB still fits into a command line.
if ! afl-fuzz -i "$out/corpus" -o "$out" -s "$seed" -V "$seconds" -t 30000 -G 16384 -- "${fuzzer[@]}" afl "$target" >"$out/log" 2>&1; then
  tail -n 30 "$out/log"
  exit 1
fi
grep -E '^(execs_done|edges_found|stability|saved_crashes|saved_hangs) ' "$out/default/fuzzer_stats"

# One defect often causes many findings. The command contains the input, because the files of a nightly run are not kept.
findings=("$out"/default/{hangs,crashes}/id*)
for file in "${findings[@]:0:10}"; do
  echo "The input $file fails. To repeat the failure, run:"
  echo "  dotnet run --project tests/fuzz/Praetor.Fuzzer -- replay $target $(basenc --base16 -w 0 "$file")"
done
[ "${#findings[@]}" -eq 0 ]
