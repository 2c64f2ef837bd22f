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
          - {java: 17, flags: "-Plint,javadoc"}
          # The deployment tests run the Compose stack on its public images.
          - {java: 17, flags: "-Plong,confluent-repo -Dgroups=long"}
          - {java: 21, flags: ""}
          - {java: 25, flags: ""}
          - {java: 17, flags: "", os: ubuntu-24.04-arm}
          - {java: 17, flags: "", os: macos-15}
    runs-on: ${{ matrix.os || 'ubuntu-24.04' }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: "${{ matrix.java }}", cache: maven}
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
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 17, cache: maven}
      - run: sudo /usr/bin/python3 -m pip install --break-system-packages --ignore-installed torch nibabel pillow
      - run: .ci/release archives tests
      - uses: actions/upload-artifact@v4
        with: {name: archives, path: cli/target/asyndgan-*.tar.gz*}
