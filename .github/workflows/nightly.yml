name: Nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  seed:
    runs-on: ubuntu-24.04
    outputs:
      seed: ${{ steps.choose.outputs.seed }}
    steps:
      - id: choose
        run: echo "seed=$(shuf -i 1-999999999 -n 1)" | tee -a "$GITHUB_OUTPUT"
  full:
    needs: seed
    strategy:
      fail-fast: false
      matrix:
        # Together, these jobs are `eng/test.sh full`. A single job could exceed GitHub's limit of six hours.
        stages:
          - quick native ci
          - walkthroughs samples containers packages
          - fuzz
          - mutants
          - simulations
          - overload
          - partial-faults
    runs-on: ubuntu-24.04
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/prepare
      - run: eng/test.sh full ${{ matrix.stages }}
        env:
          PRAETOR_SEED: ${{ needs.seed.outputs.seed }}
  trial:
    needs: seed
    runs-on: ubuntu-24.04
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init --volume /dev:/dev # The trial creates loop devices.
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/prepare
      - run: eng/test.sh trial
        env:
          PRAETOR_SEED: ${{ needs.seed.outputs.seed }}
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: trial
          path: artifacts/trial
  platforms:
    uses: ./.github/workflows/platforms.yml
