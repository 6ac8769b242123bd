name: locks
on:
  push:
    branches: [main, master]
  pull_request:
permissions:
  contents: read
concurrency:
  group: locks-${{ github.ref }}
  cancel-in-progress: true
jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - uses: actions/cache@v6
        with:
          path: |
            node_modules/.cache/locksim
          key: locks-${{ github.sha }}
          restore-keys: locks-
      - run: npx --no locksim check test/corpus --github --junit locks.xml --sarif locks.sarif --html locks --cache
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: locks
          path: |
            locks
            locks.xml
            locks.sarif
          if-no-files-found: ignore
