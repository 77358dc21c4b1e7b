name: Packages

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  packages:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container: debian:12 # libpatroni-dev is for the release on which it is built
    steps:
      # Without git, the checkout would have no commit, from which the packages take their version and time.
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates git
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Check that the tag names a commit of scripts/release
        run: test "v$(scripts/version)" = "$GITHUB_REF_NAME"
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: scripts/install-toolchain
      - run: scripts/install-dependencies build python cross
      - run: scripts/package-all build/packages
      - uses: actions/upload-artifact@v4
        with:
          name: libpatroni-${{ github.ref_name }}
          path: build/packages
          if-no-files-found: error
