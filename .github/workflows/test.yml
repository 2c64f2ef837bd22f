name: test
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read

jobs:
  verify:
    strategy:
      fail-fast: false
      matrix:
        # The long tests include the Compose stack, on its public images.
        profiles: ["lint,javadoc", "long,confluent-repo"]
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 17, cache: maven}
      - run: ./mvnw -B -ntp -P${{ matrix.profiles }} verify

  archives:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 17, cache: maven}
      - run: ./mvnw -B -ntp -Pquick,dist -pl tools/cli -am package
      - run: ./mvnw -B -ntp -Pquick,dist,torch -pl tools/cli -am package
      - run: infra/test-archives
      - uses: actions/upload-artifact@v4
        with: {name: archives, path: tools/cli/target/asyndgan-*.tar.gz*}
