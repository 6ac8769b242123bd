/** Changes one thing in a correct real lock, and checks it against the record of the original. */

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Evidence } from '../../../runs/engine/requests/evidence.ts'
import { commandIn } from '../../support/helpers/command-in.ts'

const LOCKS = join(import.meta.dirname, 'locks')

export interface LockMutant {
  readonly name: string
  /** `harmful`, `harmless`, or a harmless `refactoring`. */
  readonly label: string
  /** For a harmful one that `check` passes: the reason. */
  readonly whySurvives: string | undefined
  readonly source: string
  /** The first and the last line of the changed function. */
  readonly lines: readonly [number, number]
}

const countLines = (text: string): number => text.split('\n').length

/** The locks that have a list of mutants. */
export const MUTATED_LOCKS = readdirSync(LOCKS).flatMap(
  (file) => /(.*)\.mutants\.txt$/.exec(file)?.[1] ?? [],
)

export const originalOf = (lock: string): string =>
  readFileSync(join(LOCKS, `${lock}.sim.mjs`), 'utf8')

/** The mutants of a lock, from the list beside it. */
export const mutantsOf = (lock: string): readonly LockMutant[] => {
  const original = originalOf(lock)
  const rows = readFileSync(join(LOCKS, `${lock}.mutants.txt`), 'utf8').split('\n')
  return rows
    .filter((row) => /^\w/.test(row))
    .map((row) => {
      const [part, label = '', code = '', replacement = '', whySurvives] = row
        .replaceAll('\\n', '\n')
        .split(/ \|(?: (?!\| )|(?= \| )|$)/)
      const begin = original.indexOf(`const ${part} =`)
      const end = original.indexOf('\n}\n', begin)
      const pieces = original.slice(begin, end + 1).split(code)
      if (begin < 0 || pieces.length !== 2)
        throw new Error(`${lock}: not exactly one match: ${row}`)
      const head = original.slice(0, begin) + pieces.join(replacement)
      const lines = [countLines(original.slice(0, begin)), countLines(head)] as const
      return { name: row.trim(), label, whySurvives, source: head + original.slice(end + 1), lines }
    })
}

interface Difference {
  readonly message: string
  readonly kind: string
  readonly guarantee: string | null
  readonly evidence?: Evidence
}

/** Whether a difference quotes a request of the changed function, or a value of the profile. */
const pointsAt = (
  { lines: [first, last] }: LockMutant,
  { kind, guarantee, evidence = [] }: Difference,
) =>
  (kind === 'changed' && guarantee === null) ||
  evidence.some(({ request }) => {
    const line = Number(request?.line?.split(':')[1])
    return line >= first && line <= last
  })

const CHECK = 'check records --only ./my.sim.mjs --json'
const RECORD = 'records/my.sim.json'

/** Records the lock with so many random runs. Each mutant is checked against that in a project of its own. */
export const recordedLock = async (lock: string, runs: number) => {
  const files = { 'package.json': '{}', 'records/.keep': '', 'my.sim.mjs': originalOf(lock) }
  const { folder, locksim } = commandIn(files)
  const { code: recorded, err } = await locksim(`${CHECK} --update --runs ${runs}`)
  if (recorded !== 0) throw new Error(err)
  const record = readFileSync(join(folder, RECORD), 'utf8')
  return {
    brokenRules: JSON.parse(record).verdicts.brokenRules as readonly string[],
    async check(mutant: LockMutant) {
      const project = commandIn({ ...files, 'my.sim.mjs': mutant.source, [RECORD]: record })
      const { code: status, out: stdout, err: stderr } = await project.locksim(CHECK)
      const differences: readonly Difference[] =
        status === 1 ? JSON.parse(stdout).locks[0].differences : []
      const said = differences.map(({ message }) => message).join('; ') || stderr.trim()
      return { status, said, isQuoted: differences.some((one) => pointsAt(mutant, one)) }
    },
  }
}
