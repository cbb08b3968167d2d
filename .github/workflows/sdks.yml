# Runs the README's two commands, `dotnet build` and `dotnet test` with the oldest and the newest .NET 11 SDK.
name: SDKs
on:
  pull_request:
  schedule:
    - cron: "47 2 * * *" # A new SDK can appear without a commit.
  workflow_dispatch:
permissions:
  contents: read
jobs:
  readme:
    strategy:
      fail-fast: false
      matrix:
        sdk: [11.0.100, 11.0.x]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-dotnet@v4
        with:
          dotnet-version: ${{ matrix.sdk }}
        env:
          # In the default directory, global.json would choose the newest of the runner's own SDKs.
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet
      - run: dotnet --version
      - name: Run the demo until it serves the web UI
        run: |
          eng/run.sh demo &
          demo=$!
          until curl --fail --silent --location --output /dev/null http://127.0.0.1:8550; do
            kill -0 "$demo"
            sleep 1
          done
          kill "$demo"
          wait "$demo"
      - run: eng/test.sh
      - run: dotnet build
      - run: dotnet test
      - name: Check that the commands have changed no file
        run: git status --porcelain | diff /dev/null -
