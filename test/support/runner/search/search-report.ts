/** What a search has covered, and how to repeat its failures. */

import type { CaseGenerator } from './generators.ts'
import { coverageIn } from './search-log.ts'
import type { CaseEntry } from './search-log.ts'
import type { Dropped } from './take-turns.ts'

const quoted = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`

/** Its exit code is 1 for a failure, and 4 if a generator has not finished any case. */
export const reportSearch = (
  generators: readonly CaseGenerator[],
  entries: readonly CaseEntry[],
  dropped: Dropped,
) => {
  const rows = generators.map(({ file }) => ({ file, ...coverageIn(entries, file) }))
  const failures = [
    ...rows
      .flatMap(({ failed }) => failed)
      .map(({ file, seed, name }) => `${file} --seed ${seed} --case ${quoted(name)}`),
    ...[...dropped].flatMap(([file, why]) => (why === 'FAILED' ? file : [])),
  ]
  const untested = rows.filter(({ position }) => position === 0)
  const total = rows.reduce((sum, { position }) => sum + position, 0)
  const whole = rows.filter(({ laps }) => laps >= 1).length
  return {
    exitCode: failures.length > 0 ? 1 : untested.length > 0 ? 4 : 0,
    lines: [
      '  ran  a lap  generator',
      ...rows.map(
        ({ file, position, cases = '?' }) =>
          `${String(position).padStart(5)}${String(cases).padStart(7)}  ${file}`,
      ),
      '',
      `Cases: ${total}, failures: ${failures.length}. Generators with a whole lap: ${whole} of ${rows.length}.`,
      ...(untested.length > 0
        ? [
            `Inconclusive: ${untested.length} of them finished no case, for lack of time or of a program.`,
          ]
        : []),
      ...failures.map((words) => `FAILED: npm run test:release -- ${words}`),
    ],
  }
}
