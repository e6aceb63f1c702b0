# The quick tests on all three systems, the gate, the weekly full checks, and a release's packages.
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  schedule:
    # New advisories appear without a commit, and the full checks take hours.
    - cron: "17 5 * * 1"
  workflow_dispatch:

permissions:
  contents: read

env:
  CARGO_INCREMENTAL: 0
  CARGO_PROFILE_DEV_DEBUG: 0

defaults:
  run:
    shell: bash

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
      - run: rustup toolchain install
      - run: cargo build --locked -p tortalk-cli -p tortalk-relay -p tortalk-desktop
      - run: target/debug/tortalk demo
      - name: Test all crates
        if: runner.os == 'Linux'
        run: cargo test --workspace --locked
      - name: Test the portable crates
        if: runner.os != 'Linux'
        run: sed 's/^/-ptortalk-/' .ci/portable | xargs cargo test --locked --no-fail-fast

  plan:
    runs-on: ubuntu-latest
    outputs:
      commands: ${{ steps.list.outputs.commands }}
    steps:
      - uses: actions/checkout@v4
      - run: echo run >commands
      - if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: .ci/full --list | sed 's/^/full /' >>commands
      - id: list
        run: echo "commands=$(jq -Rnc '[inputs]' commands)" >>"$GITHUB_OUTPUT"

  checks:
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        command: ${{ fromJSON(needs.plan.outputs.commands) }}
    runs-on: ubuntu-latest
    timeout-minutes: 360
    # The checks install Debian packages, mount file systems and create namespaces.
    container:
      image: rust:1.100-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v4
        with:
          # The released commits are built from the history.
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
      - run: rustup toolchain install
      - run: .ci/${{ matrix.command }}

  advisories:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - run: rustup toolchain install
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/step install_tools
      - run: .ci/step cargo-deny check advisories

  package:
    if: github.ref_type == 'tag'
    needs: [test, checks, advisories]
    strategy:
      matrix:
        include:
          # The packages run with this C library or a newer one.
          - { system: linux, os: ubuntu-22.04 }
          - { system: windows, os: ubuntu-latest }
          - { system: macos, os: macos-latest }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - run: rustup toolchain install && rustup target add wasm32-unknown-unknown
      - if: matrix.system == 'windows'
        run: |
          sudo apt-get update && sudo apt-get install -y gcc-mingw-w64-x86-64-win32
          rustup target add x86_64-pc-windows-gnu
      - name: Install a clang that compiles to WebAssembly
        if: matrix.system == 'macos'
        run: |
          brew install llvm
          echo "CC_wasm32_unknown_unknown=$(brew --prefix llvm)/bin/clang" >>"$GITHUB_ENV"
          ln -s "$(brew --prefix llvm)/bin/llvm-ar" "$HOME/.cargo/bin"
      - run: cargo install mdbook@0.5.2 --locked
      - run: packaging/fetch-tor ${{ matrix.system }}-"$(uname -m | sed s/arm64/aarch64/)" target/tor
      - run: cargo xtask package --for ${{ matrix.system }} --tor target/tor
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.system }}
          path: target/packages/tortalk*
          if-no-files-found: error

  release:
    needs: package
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          merge-multiple: true
      - run: sha256sum tortalk* >SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes "" tortalk* SHA256SUMS
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
