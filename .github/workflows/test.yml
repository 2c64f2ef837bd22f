name: test
on:
  push:
    branches: [main]
    tags: ["*"]
  workflow_dispatch:
  pull_request:
permissions:
  contents: read

jobs:
  verify:
    strategy:
      fail-fast: false
      matrix:
        include:
          - {flags: "-Plint,javadoc"}
          # The deployment tests run the Compose stack on its public images.
          - {flags: "-Plong,confluent-repo -Dgroups=long"}
          - {flags: "", os: ubuntu-24.04-arm}
          - {flags: "", os: macos-15}
    runs-on: ${{ matrix.os || 'ubuntu-24.04' }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
        with: {fetch-depth: 0} # UpgradeIT builds the earlier releases
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 25, cache: maven}
      - uses: actions/setup-node@v4
        with: {node-version: 26}
      - run: ./mvnw -B -ntp ${{ matrix.flags }} verify
      - run: infra/slowest-tests
      # The launcher chooses the platform's engine, which on Apple silicon is not the one that the tests use.
      - if: matrix.os
        run: ./asyndgan demo

  release:
    if: github.ref_type == 'tag' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v4
        with: {fetch-depth: 0} # UpgradeIT builds the earlier releases
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 25, cache: maven}
      - uses: actions/setup-node@v4
        with: {node-version: 26}
      - run: sudo /usr/bin/python3 -m pip install --break-system-packages --ignore-installed torch nibabel pillow monai ruff mypy
      - run: .ci/release archives tests
        env: {MONAI_PYTHON: /usr/bin/python3}
      - uses: actions/upload-artifact@v4
        with: {name: archives, path: cli/target/asyndgan-*.tar.gz*}
