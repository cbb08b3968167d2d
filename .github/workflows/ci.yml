name: CI
on:
  push:
    branches: ["**"]
  pull_request:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true
jobs:
  quick:
    # The README's test command, with nothing but the SDK. It reports most mistakes within minutes.
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: eng/locks/global.json
      - run: eng/test.sh
  # The jobs below run what .ci/run runs. They share one build, which also runs the analyzers.
  build:
    runs-on: ubuntu-24.04
    container: buildpack-deps:bookworm
    timeout-minutes: 30
    outputs:
      stages: ${{ steps.list.outputs.stages }}
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/prepare
      - run: eng/test.sh analyzers
      # An artifact does not keep the permissions of its files.
      - run: tar -czf build.tar.gz artifacts/bin
      - uses: actions/upload-artifact@v4
        with:
          name: build
          path: build.tar.gz
          compression-level: 0
          retention-days: 1
      - id: list
        run: sed -nE '/^ci=/ { s/ /","/g; s/^ci=\((.*)\)$/stages=["\1"]/p }' eng/test.sh >>"$GITHUB_OUTPUT"
  stage:
    needs: build
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.build.outputs.stages) }}
    # The stages install Debian's packages and create namespaces, so they need a privileged Debian container.
    runs-on: ubuntu-24.04
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
    timeout-minutes: 40
    env:
      PRAETOR_BUILT: "1"
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/prepare
      - uses: actions/download-artifact@v4
        with:
          name: build
      - run: tar -xzf build.tar.gz && rm build.tar.gz
      - run: eng/test.sh ${{ matrix.stage }}
