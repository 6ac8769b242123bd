// Command lines with the options that are new in this release, and what a script reads from each. Each gets `--json`.
const typesOf = (object, ...keys) =>
  Object.fromEntries(keys.map((key) => [key, typeof object?.[key]]))
const cachedIn = ({ out }) =>
  JSON.parse(out)
    .locks?.map(({ cached }) => cached === true)
    .join()
const failure = ({ found: [first] }) =>
  `${first?.guarantee} ${first?.ending.name} ${first?.ending.isDefect}`
/** For so few runs, a later version may give 0, 1 or 4. */
const ANY_EXIT_CODE = { 'the exit code': undefined }

export const COMMAND_LINES = {
  list: ({ faults }) => ({
    faults: faults.map(({ name }) => name).filter((name) => ['stall', 'lag'].includes(name)),
  }),
  'fuzz redis-blind-delete --effort 2 --until defect --workers 1 --runs 1': (all) => ({
    isDefect: all.found.some(({ ending }) => ending.isDefect),
  }),
  'fuzz redis-set-px --effort 0 --faults pause --workers 1 --runs 1': ({
    coverage: [{ search }],
  }) => ({
    effort: search?.effort,
    ...typesOf(search, 'depth', 'requestKinds', 'onlyAfterFault', 'completeRank', 'leftOut'),
  }),
  'fuzz ./locks/stay.sim.mjs --faults stall --isolate --effort 0 --workers 1 --runs 2': ({
    found,
    coverage: [one],
  }) => ({
    found: found.length,
    hasCondition: one.conditions?.some((text) => text.includes('one database')),
    hasInputs: one.inputs?.length > 0,
  }),
  'fuzz ./locks/races.sim.mjs#crossed --until defect --workers 1 --runs 1': (all) => ({
    found: failure(all),
  }),
  'fuzz ./locks/races.sim.mjs#behind --faults lag --workers 1 --runs 1 --out found': (all) => ({
    found: failure(all),
  }),
  'check counterexamples --cache --isolate --effort 0 --workers 1': async (
    { locks },
    { write, again },
  ) => {
    const second = cachedIn(await again())
    // The same lease in other letters: only the lock that reads this file must run again.
    write('locks/lease.txt', '2e3\n')
    return {
      locks: locks.map(({ algorithm }) => algorithm),
      first: locks.some(({ cached }) => cached),
      second,
      third: cachedIn(await again()),
    }
  },
  'diff redlock ./models/votes.ts --effort 0 --isolate --faults pause --workers 1 --runs 1': ({
    worse,
  }) => ({ ...ANY_EXIT_CODE, worse: worse.length }),
  'matrix redis-set-px --isolate --workers 1 --under pause --seeds 1': () => ANY_EXIT_CODE,
  'new mine --from zk-sequential --dir models': async ({ files }, { locksim }) => ({
    made: files.filter((file) => file.endsWith('mine.ts')).length,
    runs: [0, 1].includes(
      (await locksim(['run', './models/mine.ts', '--scenario', 'gc-pause'])).code,
    ),
    hasDump: /--dump\b/.test((await locksim(['new', '--help'])).out),
  }),
}
