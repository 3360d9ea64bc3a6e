name: Nightly

# The random searches and the race detector on all packages. Other runs use fixed seeds and the committed fuzz corpus.
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  search:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    # The tests need Debian's packages, and root with the right to create mounts and network devices.
    container:
      image: golang:1.27-bookworm
      options: --privileged --init --shm-size=2g
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        include:
          - {name: fuzz, target: soak NAME=fuzz FUZZTIME=2m}
          - {name: race, target: soak NAME=race}
          - {name: seeds, target: test-all}
          - {name: safeguards, target: soak NAME=safeguards}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the compatibility check compares with the last release
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/tools
      - name: Choose new seeds
        if: matrix.name == 'seeds' || matrix.name == 'safeguards'
        run: echo "RECTO_FIRST_SEED=$((GITHUB_RUN_NUMBER * 1000))" | tee -a "$GITHUB_ENV"
      - uses: actions/cache@v5
        if: matrix.name == 'seeds'
        with:
          path: .cache/data/.downloads
          key: data-${{ hashFiles('lab/data/sets/*/list.json') }}
          restore-keys: data-
      - run: make data
        if: matrix.name == 'seeds'
      - run: make ${{ matrix.target }}
        if: ${{ !cancelled() }} # a failed download fails the job, but the tests still run
      - name: Collect new and failing fuzz inputs
        if: ${{ !cancelled() && matrix.name == 'fuzz' }}
        run: |
          make fuzz-corpus
          git add -- '*/testdata/fuzz/*'
          git diff --cached --binary > fuzz-corpus.patch
      - uses: actions/upload-artifact@v6
        if: ${{ !cancelled() && matrix.name == 'fuzz' }}
        with:
          name: fuzz-corpus
          path: fuzz-corpus.patch
