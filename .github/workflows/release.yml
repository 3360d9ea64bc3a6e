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
    # The newest patch release of Go, on the Debian whose libraries go into Recto's image.
    container: golang:1.26-bookworm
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
      - run: make vulncheck test FRESH=1 CLUSTERS_ALONE=1
      - run: make packages image
      - run: cp bin/recto-${{ matrix.arch }} dist/recto-linux-${{ matrix.arch }}
      - uses: actions/upload-artifact@v6
        with:
          name: recto-${{ matrix.arch }}
          path: dist/recto*
          if-no-files-found: error

  publish:
    name: Publish
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          path: dist
          merge-multiple: true
      - name: Create the release with binaries, packages and images
        working-directory: dist
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum recto* > SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "Recto ${GITHUB_REF_NAME#v}" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)." recto* SHA256SUMS
