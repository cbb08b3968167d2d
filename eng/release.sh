#!/usr/bin/env bash
# Builds the files of a release into OUTDIR. Runs on Debian for x64, and installs its tools with eng/setup.sh.
#
#   eng/release.sh OUTDIR            runs all steps
#   eng/release.sh OUTDIR STEP...    runs only these steps, with the results that earlier steps have left in OUTDIR
#
#   COSIGN_KEY, COSIGN_PASSWORD   a private key of cosign and its password; without a key, nothing is signed
#   RepositoryUrl                 the address of the repository, for the NuGet packages
#
# docs/contribute/make-a-release.md describes the steps.
set -euo pipefail
runtimes=(linux-x64 linux-arm64 win-x64 osx-arm64)
steps=("${runtimes[@]}" notices archives packages images chart nuget site sbom checksums sign)

usage() {
  sed -nE '2,/^set /s/^# ?//p' "$0"
  echo "The steps are: ${steps[*]}"
}
case "${1:-}" in
-h | --help) usage && exit ;;
"" | -*) usage >&2 && exit 2 ;;
esac
for step in "${@:2}"; do
  [[ " ${steps[*]} " == *" $step "* ]] || { echo "There is no step '$step'. The steps are: ${steps[*]}" >&2 && exit 2; }
done
[ $# -eq 1 ] || steps=("${@:2}")

out=$(realpath -m "$1")
[ ! -f "${COSIGN_KEY:-}" ] || COSIGN_KEY=$(realpath "$COSIGN_KEY")
cd "$(dirname "$0")/.."
version=$(eng/version.sh)
# The executables and other intermediate results. The pattern OUTDIR/* does not match this directory.
build=$out/.build
umask 022
export TreatWarningsAsErrors=true
# With the time of the commit, two builds of one commit report the same date. An archive of the sources has no commit.
PraetorBuildDate=$(date -u -d "$(git log -1 --format=%cI 2>/dev/null || echo now)" +%FT%TZ)
export PraetorBuildDate

# .build/RUNTIME becomes the contents of that runtime's archive.
compile() {
  eng/locks.sh release
  eng/publish.sh "$build/$1" "$1"
}

step_notices() {
  list_nuget_packages >"$build/packages.lock.json"
  eng/notices.py "$build/packages.lock.json" >"$out/THIRD-PARTY-NOTICES.txt"
  for runtime in "${runtimes[@]}"; do
    install -m 0644 LICENSE "$out/THIRD-PARTY-NOTICES.txt" "$build/$runtime/"
  done
}

step_archives() {
  local texts=(LICENSE THIRD-PARTY-NOTICES.txt)
  pack "$build/linux-x64" linux_amd64 praetor "${texts[@]}"
  pack "$build/linux-arm64" linux_arm64 praetor "${texts[@]}"
  pack "$build/osx-arm64" darwin_arm64 praetor "${texts[@]}"
  (cd "$build/win-x64" && zip -q -X -MM -FS "$out/praetor_${version}_windows_amd64.zip" praetor.exe "${texts[@]}")
}

step_packages() {
  require_notices
  eng/package.sh "$out" "$build/linux-x64/praetor" "$build/linux-arm64/praetor"
}

step_images() {
  require_notices
  eng/setup.sh image
  eng/image.sh "$build/linux-x64/praetor" amd64 "$out/praetor_${version}_image_amd64.tar"
  eng/image.sh "$build/linux-arm64/praetor" arm64 "$out/praetor_${version}_image_arm64.tar"
}

step_chart() {
  helm package deploy/helm/praetor --version "$version" --app-version "$version" --destination "$out"
}

step_nuget() {
  require_notices
  eng/locks.sh release
  ThirdPartyNotices=$out/THIRD-PARTY-NOTICES.txt eng/pack.sh release
  cp artifacts/nuget/*."$version".*nupkg "$out/"
}

step_site() {
  eng/docs.sh
  pack artifacts/site docs .
}

# A native executable does not reveal its components, so syft reads lock files. It omits npm's development packages.
step_sbom() {
  mkdir -p "$build/sbom"
  list_nuget_packages >"$build/sbom/packages.lock.json"
  cp ui/package-lock.json "$build/sbom/"
  SYFT_CHECK_FOR_APP_UPDATE=false SYFT_FILE_METADATA_SELECTION=none syft scan "dir:$build/sbom" --quiet \
    --source-name praetor --source-version "$version" --output "cyclonedx-json=$out/praetor_${version}_sbom.cdx.json"
}

step_checksums() {
  # An old signature would not match the new list.
  rm -f "$out"/SHA256SUMS*
  (cd "$out" && sha256sum -- * >"$build/SHA256SUMS")
  mv "$build/SHA256SUMS" "$out/"
}

# The signature of the checksums covers all files. No transparency log or other service is contacted.
step_sign() {
  if [ -z "${COSIGN_KEY:-}" ]; then
    echo "The release is not signed, because COSIGN_KEY is not set."
    return
  fi
  local bundle=$out/SHA256SUMS.sigstore.json
  cosign sign-blob --yes --key "$COSIGN_KEY" --use-signing-config=false --tlog-upload=false --bundle "$bundle" "$out/SHA256SUMS"
  chmod 0644 "$bundle"
  cosign public-key --key "$COSIGN_KEY" >"$build/cosign.pub"
  cosign verify-blob --key "$build/cosign.pub" --insecure-ignore-tlog --bundle "$bundle" "$out/SHA256SUMS"
}

# Prints the executable's lock file without our projects and the build tools, which are its only direct packages, and
# with the .NET runtime, which has the version of the compiler.
list_nuget_packages() {
  jq '.dependencies["net11.0"] as $all
    | {type: "Direct", resolved: $all["Microsoft.DotNet.ILCompiler"].resolved} as $runtime
    | .dependencies = {"net11.0": (($all | with_entries(select(.value.type | endswith("Transitive")))) + {
        "Microsoft.NETCore.App.Runtime.linux-x64": $runtime,
        "Microsoft.AspNetCore.App.Runtime.linux-x64": $runtime
      })}' eng/locks/Praetor.aot.json
}

# pack DIRECTORY SUFFIX FILE...
pack() { tar -czf "$out/praetor_${version}_$2.tar.gz" --owner=0 --group=0 --numeric-owner -C "$1" "${@:3}"; }

require_notices() {
  [ -e "$build/linux-x64/THIRD-PARTY-NOTICES.txt" ] && return
  echo "The licence notices are missing. Run the step 'notices' first." >&2
  exit 1
}

mkdir -p "$build"
if [ -e "$build/version" ] && [ "$(cat "$build/version")" != "$version" ]; then
  echo "$out has the files of version $(cat "$build/version"). Choose an empty directory for version $version." >&2
  exit 1
fi
echo "$version" >"$build/version"

eng/setup.sh native packages release
for program in kubernetes-helm syft cosign; do PATH=$PWD/artifacts/programs/$program/bin:$PATH; done

trap '[ $? -eq 0 ] || echo "The step ${steps[0]} failed. To continue, run: eng/release.sh $out ${steps[*]}" >&2' EXIT
while [ "${#steps[@]}" -gt 0 ]; do
  echo "== ${steps[0]}"
  if [[ " ${runtimes[*]} " == *" ${steps[0]} "* ]]; then compile "${steps[0]}"; else "step_${steps[0]}"; fi
  steps=("${steps[@]:1}")
done
echo "The files are in $out. To check a complete release, run: PRAETOR_RELEASE=$out eng/test.sh release"
