# This workflow has not run on a hosted service yet. `./bootstrap jobs` checks it with linters.
name: ci
on:
  push: {branches: [main], tags: ['*']}
  pull_request:
permissions: {contents: read}
env: # in a container, the checkout belongs to another user
  GIT_CONFIG_COUNT: 1
  GIT_CONFIG_KEY_0: safe.directory
  GIT_CONFIG_VALUE_0: '*'
jobs:
  linux:
    runs-on: ubuntu-latest
    container:
      image: buildpack-deps:bookworm-scm # Debian 12 with git
      # Docker's default profile forbids personality(ADDR_NO_RANDOMIZE), which the tests of unchanged programs need.
      options: --security-opt seccomp=unconfined
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
        with: {init-shell: none}
      - run: .ci/run
  macos:
    runs-on: macos-latest
    steps:
      - uses: actions/checkout@v7
      - run: .ci/macos
  packages:
    if: github.ref_type == 'tag'
    needs: [linux, macos]
    runs-on: ubuntu-latest
    container: buildpack-deps:bookworm-scm
    permissions: {contents: write}
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
        with: {init-shell: none}
      - run: ./bootstrap package deb native aarch64
      - run: ./bootstrap wheels --built
      - run: .ci/attach "$GITHUB_REF_NAME"
        env: {GH_TOKEN: '${{ github.token }}', GH_REPO: '${{ github.repository }}'}
