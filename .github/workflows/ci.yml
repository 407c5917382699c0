name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_call: # by release.yml
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  python:
    name: quick and bulk
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the version is derived from the history
          persist-credentials: false
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - run: make pytest PARTS="quick long cases" ARGS="-m 'not long' --durations=40"

  newest:
    name: quick and bulk, newest libraries
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - run: make newest
      - run: make test PARTS="quick long cases" ARGS="-m 'not long'"

  part:
    name: ${{ matrix.part }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: python:3.15-bookworm
      options: --privileged --init --shm-size 4g # the tests create namespaces and mount small disks
    env:
      LANG: C.UTF-8
    strategy:
      fail-fast: false
      matrix:
        # A push or pull request does not wait for the sweeps, and only a release needs complete translations.
        part: >-
          ${{ fromJSON(
          github.ref_type == 'tag'
          && '["quick", "long", "cases", "cluster", "browser", "installers", "sweeps", "translations"]'
          || (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch')
          && '["quick", "long", "cases", "cluster", "browser", "installers", "sweeps"]'
          || '["quick", "long", "cases", "cluster", "browser", "installers"]'
          ) }}
    steps:
      - name: Let git read the checkout
        run: |
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
          git config --system --add safe.directory "$GITHUB_WORKSPACE/.git"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/run PARTS=${{ matrix.part }}

  weekly:
    name: what the release check leaves out
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    container:
      image: python:3.15-bookworm
      options: --privileged --init --shm-size 4g
    env:
      LANG: C.UTF-8
    steps:
      - name: Install what the actions need
        run: |
          apt-get update -q
          apt-get install -q --yes --no-install-recommends zstd
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
          git config --system --add safe.directory "$GITHUB_WORKSPACE/.git"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/system-packages
      # "Re-run failed jobs" continues where the last attempt ended.
      - uses: actions/cache/restore@v4
        with:
          path: build/journals
          key: weekly-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: weekly-${{ github.run_id }}-
      - run: make weekly RESUME=1
        timeout-minutes: 330 # leaves time to save the journal
      - uses: actions/cache/save@v4
        if: always()
        with:
          path: build/journals
          key: weekly-${{ github.run_id }}-${{ github.run_attempt }}
