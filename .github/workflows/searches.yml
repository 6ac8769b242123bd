name: searches
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
    inputs:
      seed:
        description: The seed of an earlier run, to repeat it
permissions:
  contents: read
jobs:
  search:
    name: part ${{ matrix.part }}
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4, 5, 6]
    env:
      # The same in all parts. Searches use seeds in a row, so those of two nights are far apart.
      LOCKSIM_SEED: ${{ inputs.seed || format('{0}0000', github.run_number) }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - run: npm run test:release -- --shard ${{ matrix.part }}/${{ strategy.job-total }}
