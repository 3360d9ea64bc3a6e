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
  test:
    name: make test (${{ matrix.runner }})
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm] # a release needs both
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod
      - run: make build
      - run: make test FRESH=1 CLUSTERS_ALONE=1

  # A branch gets the first tier. Pull requests and main get both tiers.
  tiers:
    name: make verify or .ci/run
    runs-on: ubuntu-24.04
    # The tests need Debian's packages, and root with the right to create mounts and network devices.
    container:
      image: golang:1.27-bookworm
      options: --privileged --init --shm-size=2g
    timeout-minutes: 120
    env:
      BOTH_TIERS: ${{ github.event_name == 'pull_request' || github.ref == 'refs/heads/main' }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the linters and the compatibility check compare with earlier releases
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # The builds of actions/setup-python need a newer glibc than Debian 12 has.
      - uses: astral-sh/setup-uv@v7
        with:
          enable-cache: false
      - name: Install the Python of .python-version
        run: |
          uv python install
          dirname "$(uv python find --managed-python)" >> "$GITHUB_PATH"
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - name: Install Maven
        working-directory: /opt
        run: |
          curl -fsSL -o maven.tar.gz https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/3.10.3/apache-maven-3.10.3-bin.tar.gz
          echo '7d3df2acfb4fd2a6e0e2bd19509e336484cc7c205e6c26bdba4cf5656a6513ee64d97e8de0350eb484b8e905c9b4b0058b9a14086293fed788599b593a3c16ff  maven.tar.gz' | sha512sum --check
          tar -xzf maven.tar.gz
          echo /opt/apache-maven-3.10.3/bin >> "$GITHUB_PATH"
      - run: make test-deps build
      - uses: actions/cache@v5
        with:
          path: .cache/data/.downloads
          key: data-${{ hashFiles('lab/data/sets/*/list.json') }}
          restore-keys: data-
      - run: make data
      # A failed download fails the job, but the tests still run.
      - run: make verify
        if: ${{ !cancelled() && env.BOTH_TIERS != 'true' }}
      - run: .ci/run
        if: ${{ !cancelled() && env.BOTH_TIERS == 'true' }}

  vulncheck:
    name: make vulncheck
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod # make downloads the Go that builds releases
      - run: make vulncheck
