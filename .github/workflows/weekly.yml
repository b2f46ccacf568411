# SPDX-License-Identifier: Apache-2.0
name: Weekly

on:
  schedule:
    - cron: "17 3 * * 1" # Mondays, UTC
  workflow_dispatch:

permissions:
  contents: read

jobs:
  faults:
    runs-on: ubuntu-latest
    timeout-minutes: 160 # longer than the test timeouts of make faults, so that a hang prints its stacks
    # The fault tests install Debian packages, create network namespaces and mount file systems.
    container:
      image: golang:1.27-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: make faults

  releases:
    runs-on: ubuntu-latest
    timeout-minutes: 150
    container:
      image: golang:1.27-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # every earlier release is built from git
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: make test-releases CI=true

  new-seeds:
    runs-on: ubuntu-latest
    timeout-minutes: 150
    container:
      image: golang:1.27-bookworm
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: make test-all TEST_TAGS= RAPID_SEED=0 RAPID_CHECKS=5000

  new-histories:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: golang:1.27-bookworm
    steps:
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # Each run continues where the last one ended. A failure prints the command that repeats it.
      - run: make simulate HISTORIES=20000 SEED=$((GITHUB_RUN_NUMBER * 20000))

  vulns:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    container:
      image: golang:1.27-bookworm
    steps:
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: make vulns
