// Command lines with the options that are new in this release, and what a script reads from each. Each gets `--json`.
const typesOf = (object, ...keys) =>
  Object.fromEntries(keys.map((key) => [key, typeof object?.[key]]))

export const COMMAND_LINES = {
  list: (all) =>
    Object.fromEntries(
      Object.entries(all).flatMap(([key, list]) =>
        Array.isArray(list) ? [[key, list.map(({ name }) => name)]] : [],
      ),
    ),
  'fuzz redis-set-px --runs 10 --workers 1 --faults evict,refuse,shutdown --service eviction=volatile-lru --accept long-work,late,evicted,forgets,failover,clock':
    ({ found, coverage: [one] }) => ({
      accepts: one.accepts,
      evicted: found.find(({ ending }) => ending.name === 'evicted')?.ending.isDefect,
      ...typesOf(one, 'fixedRuns', 'profile'),
    }),
  'fuzz ./src/seats.sim.ts --runs 3 --faults pause --workers 1 --out found': (
    { found: [first], coverage: [one] },
    { textOf },
  ) => ({
    found: `${first.guarantee} ${first.ending.name} ${first.ending.isDefect}`,
    kept: JSON.parse(textOf('found/seats.sim.invariant.no-fault.json')).guarantee,
    dataServers: one.dataServers,
    sweep: typesOf(one.sweep, 'jobs', 'returned', 'leftOut'),
    jobs: typesOf(one.jobs, 'begun', 'returned'),
  }),
  'limit redis-set-px --html limit.html': (_, { textOf }) => ({
    isPage: /<html/i.test(textOf('limit.html')),
  }),
  'check counterexamples --shard 1/1 --workers 1': ({ shard }) => ({ shard }),
  'new --ci --shards 2': ({ files }, { textOf }) => ({
    files,
    hasShards: /--shard .*\/2/.test(textOf('.github/workflows/locks.yml')),
  }),
  'new --job ./src/seats.ts#book --dir made --js': (all) => ({
    files: all.files,
    ...typesOf(all, 'guesses', 'steps'),
    toChange: typesOf(all.toChange[0], 'line', 'code'),
  }),
}
