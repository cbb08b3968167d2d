name: Nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  full:
    runs-on: ubuntu-24.04
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # The upgrade test builds an earlier commit.
      - uses: ./.github/actions/prepare
      - run: eng/test.sh full
  trial:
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
          PRAETOR_TRIAL_SEED: ${{ github.run_id }}
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: trial
          path: artifacts/trial
  platforms:
    uses: ./.github/workflows/platforms.yml
