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
    name: make ${{ matrix.targets }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    # A deb or rpm fits only the Python of the distribution that it is built on.
    container: ${{ matrix.image }}
    env:
      LANG: C.UTF-8
    strategy:
      matrix:
        include:
          - { system: debian, image: "debian:12", targets: dist deb }
          - { system: almalinux, image: "almalinux:10", targets: rpm }
    steps:
      - name: Install Debian's build tools
        if: matrix.system == 'debian'
        run: |
          apt-get update -q
          apt-get install -q --yes --no-install-recommends \
            binutils bzip2 ca-certificates git make nodejs npm python3-venv xz-utils
      - name: Install AlmaLinux's build tools
        if: matrix.system == 'almalinux'
        run: dnf install --assumeyes git-core make python3 rpm-build
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the version is derived from the history
          persist-credentials: false
      - if: matrix.system == 'debian'
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: make venv
      - run: make ${{ matrix.targets }}
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.system }}
          path: |
            dist/*
            !dist/SHA256SUMS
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
          path: dist
          merge-multiple: true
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
