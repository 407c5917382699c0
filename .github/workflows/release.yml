name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

jobs:
  check:
    uses: ./.github/workflows/ci.yml

  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    container: python:3.15-bookworm
    env:
      LANG: C.UTF-8
    steps:
      - name: Install rpmbuild
        run: |
          apt-get update -q
          apt-get install -q --yes --no-install-recommends rpm
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the version is derived from the history
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: make venv
      - run: .venv/bin/python -m installers.build wheel portable web deb rpm
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: dist/*
          if-no-files-found: error

  # The only job that may write. It installs no dependency and runs none of the packages.
  publish:
    needs: [check, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      attestations: write
      contents: write
      id-token: write # signs the attestations
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: packages
          path: dist
      - name: Check the packages, and write the checksums and the notes
        run: tools/prepare-release "${GITHUB_REF_NAME#v}" >notes.md
      - uses: actions/attest@v4
        # A private repository has attestations only with GitHub Enterprise Cloud.
        continue-on-error: ${{ github.event.repository.private }}
        with:
          subject-path: dist/*
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
          IS_CANDIDATE: ${{ contains(github.ref_name, 'rc') }}
        run: >-
          gh release create "$GITHUB_REF_NAME" dist/* --verify-tag --prerelease="$IS_CANDIDATE"
          --title "ha-report ${GITHUB_REF_NAME#v}" --notes-file notes.md
