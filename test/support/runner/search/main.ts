/** `npm run test:release`: one search through all generators, with a seed and a time limit. */

import { randomInt } from 'node:crypto'
import { existsSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join, resolve } from 'node:path'
import { Command, Option } from 'commander'
import { duration, wholeNumber } from '../../../../bin/options/option-values.ts'
import { seedOr, TEST_SEEDS } from '../seed.ts'
import { GENERATORS } from './generators.ts'
import { beginLog, readLog } from './search-log.ts'
import { reportSearch } from './search-report.ts'
import { runVitest } from './start-vitest.ts'
import { takeTurns } from './take-turns.ts'

const LOG = resolve('reports/search.jsonl')
const CONFIG = ['--config', join(import.meta.dirname, 'vitest.config.ts')]
/** Some generators start processes of their own, and each lane takes a few GiB. */
const LANES_MAX = 4

const command = new Command('npm run test:release --')
  .argument('[generators...]', 'parts of their paths (default: all)')
  .addOption(
    new Option('--time <time>', 'time limit')
      .argParser(duration)
      .default(duration('45m'), '45m, or until each generator has had a turn'),
  )
  .option('--seed <n>', 'random seed (default: a new one)', wholeNumber(0, TEST_SEEDS - 1))
  .addOption(new Option('--resume', 'continue the last search').conflicts(['seed', 'case']))
  .option('--case <text>', 'run the cases with this text in their name, once')
  .addHelpText(
    'after',
    '\nExit codes: 0 passed, 1 failed, 2 bad input, 4 inconclusive, 130 interrupted',
  )
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse()
const options = command.opts<{ time: number; seed?: number; resume?: true; case?: string }>()
const { args: parts } = command

for (const part of parts) {
  if (!GENERATORS.some(({ file }) => file.includes(part)))
    command.error(
      [
        `error: no generator has "${part}" in its path. They are:`,
        ...GENERATORS.map(({ file }) => file),
      ].join('\n  '),
    )
}
const generators = GENERATORS.filter(
  ({ file }) => parts.length === 0 || parts.some((part) => file.includes(part)),
)

if (options.resume && !(existsSync(LOG) && Number.isInteger(readLog(LOG).seed)))
  command.error(`error: there is no search in ${LOG}; start one without --resume`)
const seed = options.resume ? readLog(LOG).seed : (options.seed ?? seedOr(randomInt(TEST_SEEDS)))

const interrupt = new AbortController()
for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => interrupt.abort())
// The reader has closed the pipe.
process.stdout.on('error', () => interrupt.abort())

/** Leaves the log of the last search as it is. */
const runCases = async (text: string): Promise<number> => {
  const pattern = text.replaceAll(/[^\w ]/g, '\\$&')
  const words = [
    ...CONFIG,
    '-t',
    pattern,
    '--hideSkippedTests',
    ...generators.map(({ file }) => file),
  ]
  const { hasPassed, output } = await runVitest(
    words,
    { LOCKSIM_SEED: String(seed) },
    interrupt.signal,
  )
  if (hasPassed && !/\d passed/.test(output))
    command.error(`error: no case has "${text}" in its name`)
  console.log(output)
  return hasPassed ? 0 : 1
}

const search = async (): Promise<number> => {
  if (!options.resume) beginLog(LOG, seed)
  const dropped = await takeTurns({
    generators,
    words: [...CONFIG, '--reporter', 'dot'],
    log: LOG,
    timeMs: options.time,
    waitsForAll: command.getOptionValueSource('time') === 'default',
    lanes: Math.min(LANES_MAX, availableParallelism()),
    interrupt: interrupt.signal,
    print: console.log,
  })
  const { exitCode, lines } = reportSearch(generators, readLog(LOG).entries, dropped)
  const again = ['npm run test:release --', ...parts].join(' ')
  console.log(
    ['', ...lines, `again: ${again} --seed ${seed}`, `more:  ${again} --resume`].join('\n'),
  )
  return exitCode
}

console.log(`Searching with the seed ${seed}.`)
const exitCode = await (options.case === undefined ? search() : runCases(options.case))
process.exitCode = interrupt.signal.aborted ? 130 : exitCode
