name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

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
      # .ci/run installs Debian's packages.
      image: python:3.15-slim-bookworm
      # The crash tests leave orphans to reap, and the browser needs shared memory.
      options: --init --shm-size=1g
    env:
      LANG: C.UTF-8
    steps:
      - name: Install what the image lacks
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates git
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          persist-credentials: false
      # .ci/manual.py clones the checkout and pulls from it.
      - name: Own the checkout and put it on a branch
        run: |
          chown -R root: .
          git switch -C ci-run
      - run: .ci/run
