name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    name: Build for ${{ matrix.arch }}
    # Each architecture builds natively, so that its binary includes precompiled engines.
    runs-on: ${{ matrix.runner }}
    # The Debian whose libraries go into Recto's image. Its Go downloads RELEASE_GO of packaging/release.mk.
    container: golang:1.27-bookworm
    environment: release # holds the signing key
    timeout-minutes: 60
    strategy:
      matrix:
        include:
          - {arch: amd64, runner: ubuntu-24.04}
          - {arch: arm64, runner: ubuntu-24.04-arm}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - name: Check that the tag names this version
        run: test "$GITHUB_REF_NAME" = "v$(cat cmd/recto/VERSION)"
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/tools
      - name: Test with the Go that builds the release
        run: GOTOOLCHAIN="$(sed -n 's/^RELEASE_GO ?= //p' packaging/release.mk)" make test FRESH=1 CLUSTERS_ALONE=1
      - name: Provide the signing key
        env:
          SECRET_KEY: ${{ secrets.BUNDLE_KEY }}
          PUBLIC_KEY: ${{ vars.BUNDLE_PUBLIC_KEY }}
        run: |
          (umask 077 && printf '%s\n' "${SECRET_KEY:?}" > "$RUNNER_TEMP/key")
          printf '%s' "${PUBLIC_KEY:?}" > "$RUNNER_TEMP/key.pub"
      - run: make release BUNDLE_KEY="$RUNNER_TEMP/key"
      - uses: actions/upload-artifact@v6
        with:
          name: recto-${{ matrix.arch }}
          path: dist/release
          if-no-files-found: error

  publish:
    name: Publish
    needs: build
    runs-on: ubuntu-24.04
    environment: release
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod
          cache: false
      - uses: actions/download-artifact@v7
        with:
          path: dist/release
          merge-multiple: true
      - name: Provide the signing key
        env:
          SECRET_KEY: ${{ secrets.BUNDLE_KEY }}
          PUBLIC_KEY: ${{ vars.BUNDLE_PUBLIC_KEY }}
        run: |
          (umask 077 && printf '%s\n' "${SECRET_KEY:?}" > "$RUNNER_TEMP/key")
          printf '%s' "${PUBLIC_KEY:?}" > "$RUNNER_TEMP/key.pub"
      - run: make sign-release BUNDLE_KEY="$RUNNER_TEMP/key"
      - name: Create the release
        working-directory: dist/release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "Recto ${GITHUB_REF_NAME#v}" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)." recto* SHA256SUMS SHA256SUMS.minisig
