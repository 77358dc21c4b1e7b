name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      # The real servers need Debian 12, and the tests create network namespaces.
      image: debian:12
      options: --privileged --init
    env:
      CCACHE_DIR: /var/cache/ccache
    steps:
      # Without git, the checkout would have no history.
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates git libatomic1 zstd
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the linters compare with main, or with the last release
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-go@v5
        with:
          go-version-file: bindings/go/go.mod
          cache: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: scripts/install-toolchain
      - uses: actions/cache@v4
        with:
          path: /var/cache/ccache
          key: ccache-${{ github.sha }}
          restore-keys: ccache-
      - run: scripts/test ci
