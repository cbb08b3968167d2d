# Builds and checks a release, and uploads it as a draft. See docs/contribute/make-a-release.md.
name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  build:
    # An executable that is linked on a newer system would need a newer glibc.
    runs-on: ubuntu-24.04
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/prepare
      - name: Check that the tag names the version
        run: test "$GITHUB_REF_NAME" = "v$(eng/version.sh)"
      - run: eng/release.sh artifacts/release
        env:
          RepositoryUrl: ${{ github.server_url }}/${{ github.repository }}
      # Only this step has the key, so that the build's dependencies cannot read it from their environment.
      - run: COSIGN_KEY=${PRIVATE_KEY:+env://PRIVATE_KEY} eng/release.sh artifacts/release sign
        env:
          PRIVATE_KEY: ${{ secrets.COSIGN_PRIVATE_KEY }}
          COSIGN_PASSWORD: ${{ secrets.COSIGN_PASSWORD }}
      - run: PRAETOR_RELEASE=artifacts/release eng/test.sh release
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: artifacts/release
  platforms:
    needs: build
    uses: ./.github/workflows/platforms.yml
    with:
      artifact: release
  draft:
    needs: platforms
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" ./* --draft --verify-tag --prerelease=${{ contains(github.ref_name, '-') }} --notes "See CHANGELOG.md."
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
