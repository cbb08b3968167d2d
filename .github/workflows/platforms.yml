# Runs the smoke test, which includes TLS, on Windows and macOS.
name: Windows and macOS
on:
  workflow_call:
    inputs:
      artifact:
        description: An artifact with the archives of a release. Without an artifact, this workflow builds the executables.
        type: string
        default: ""
  workflow_dispatch:
permissions:
  contents: read
jobs:
  executables:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - if: ${{ !inputs.artifact }}
        uses: actions/checkout@v4
      - if: ${{ !inputs.artifact }}
        uses: actions/setup-dotnet@v4
        with:
          global-json-file: eng/locks/global.json
      - if: ${{ !inputs.artifact }}
        run: |
          eng/publish.sh executables win-x64
          eng/publish.sh executables osx-arm64
        env:
          TreatWarningsAsErrors: "true"
      - if: ${{ inputs.artifact }}
        uses: actions/download-artifact@v4
        with:
          name: ${{ inputs.artifact }}
      - if: ${{ inputs.artifact }}
        run: |
          unzip ./*_windows_amd64.zip -d executables
          tar -xf ./*_darwin_arm64.tar.gz -C executables
      - uses: actions/upload-artifact@v4
        with:
          name: executables
          path: executables
  smoke:
    needs: executables
    strategy:
      fail-fast: false
      matrix:
        include:
          - { runner: windows-2025, system: windows, file: praetor.exe, prepare: choco install -y bind-toolsonly }
          - { runner: macos-15, system: darwin, file: praetor, prepare: sudo ifconfig lo0 alias 127.0.0.2 }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    steps:
      # Bash cannot run a script with Windows line endings.
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          name: executables
          path: executables
      - run: ${{ matrix.prepare }}
      - run: |
          chmod +x executables/praetor
          tests/end-to-end/platforms/smoke.sh ${{ matrix.system }} "$PWD/executables/${{ matrix.file }}"
