name: Prepare a Debian container
description: Installs what the scripts in eng/ expect. Those scripts install all other programs themselves.
runs:
  using: composite
  steps:
    - shell: bash
      run: |
        apt-get update -qq
        apt-get install -y -qq --no-install-recommends libicu72 procps python3
        git config --global --add safe.directory "$GITHUB_WORKSPACE"
    - uses: actions/setup-dotnet@v4
      with:
        global-json-file: eng/locks/global.json
    - uses: actions/setup-node@v4
      with:
        node-version: 26
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
