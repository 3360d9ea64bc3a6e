name: Test

on:
  push:
    branches: ["**"]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    name: make ${{ matrix.target }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        # Tests run with the oldest Go that go.mod allows, and govulncheck with the Go that builds releases.
        include:
          - {target: test, go: "1.26.8"}
          - {target: vet lint apidiff, go: "1.26.8"}
          - {target: vulncheck, go: "1.26.x"}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the linters and the compatibility check compare with earlier releases
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: ${{ matrix.go }}
          check-latest: true
      - run: make ${{ matrix.target }}
