/** Runs the command line with input from somebody else, and checks that it did no harm, whatever it answered. */

import { existsSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { cpuUsage } from 'node:process'
import fc from 'fast-check'
import { expect } from 'vitest'
import { locksim } from './on-a-page.ts'
import type { Printed } from './on-a-page.ts'

/** The documented exit codes, without that of a bug. */
const CODES = [0, 1, 2, 4]

/** No case needs more than a few seconds, and other tests may run in this process. */
const CPU_SECONDS_MAX = 120

const PROTOTYPES = [Object, Array, String, Number, Function, Map, Set].map(
  (type) => type.prototype as object,
)
const fieldsOfPrototypes = (): readonly number[] =>
  PROTOTYPES.map((prototype) => Reflect.ownKeys(prototype).length)

const filesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()

/** The verdicts in the JSON of a run. */
interface Shown {
  readonly exitCode?: number
  readonly verdicts?: readonly { readonly verdict: string; readonly claimed: boolean }[]
}

const checkJson = ([command]: readonly string[], { code, out }: Printed): void => {
  const value = JSON.parse(out) as Shown | { readonly error: Shown }
  const shown = 'error' in value ? value.error : value
  // `show` ends with 0, whatever the run was like.
  if (command === 'show') return
  expect(shown.exitCode ?? code).toBe(code)
  if (code !== 0 || !('verdicts' in shown)) return
  const claimed = shown.verdicts?.filter((one) => one.claimed).map(({ verdict }) => verdict) ?? []
  expect(claimed).not.toContain('violated')
}

/** The files of a test. */
export interface Place {
  /** Contains all files that a command reads. It must write nothing there. */
  readonly folder: string
  /** A file that exists if a module was run that nobody agreed to run. */
  readonly marker: string
}

/** Modules that nobody agreed to run, in a folder where files can name them. */
export const planted = (folder: string): Place & { readonly names: readonly string[] } => {
  const marker = join(folder, 'ran')
  const source = `import { writeFileSync } from 'node:fs'\nwriteFileSync(${JSON.stringify(marker)}, '')\n`
  for (const name of ['trap.js', 'trap.txt']) writeFileSync(join(folder, name), source)
  return {
    folder,
    marker,
    names: ['./trap.js', './trap.txt', './trap.js#lock', join(folder, 'trap.js')],
  }
}

/** Runs a command, and checks its answer and its surroundings. */
export const unharmedBy = async (
  words: readonly string[],
  { folder, marker }: Place,
): Promise<Printed> => {
  const before = { folder: filesIn(folder), here: readdirSync('.'), fields: fieldsOfPrototypes() }
  const began = cpuUsage()
  const printed = await locksim(words)
  const { user } = cpuUsage(began)
  const { code, out, err } = printed
  expect(CODES).toContain(code)
  expect(err).not.toMatch(/^ +at |a bug in locksim/m)
  expect(out + err).not.toMatch(/[^\P{Cc}\n]|\p{Bidi_Control}/u)
  if (code === 2) expect(out + err).not.toBe('')
  const [options = ''] = words.join('\n').split('\n--\n')
  if (/^--json$/m.test(options) && !out.startsWith('Usage: ')) checkJson(words, printed)
  expect(existsSync(marker)).toBe(false)
  expect({
    folder: filesIn(folder),
    here: readdirSync('.'),
    fields: fieldsOfPrototypes(),
  }).toEqual(before)
  expect(user / 1e6).toBeLessThan(CPU_SECONDS_MAX)
  return printed
}

/** What to try with a file. */
interface Trial {
  readonly place: Place
  readonly path: string
  readonly texts: fc.Arbitrary<string | Buffer>
  readonly commands: readonly (readonly string[])[]
  /** Number of cases. */
  readonly cases: number
  /** Called after each case. */
  readonly after?: (code: number, words: readonly string[]) => void
}

/** Writes each text to the file, and runs one of the commands with it. Returns the exit codes that occurred more than now and then. */
export const unharmedByFiles = async ({
  place,
  path,
  texts,
  commands,
  cases,
  after,
}: Trial): Promise<readonly number[]> => {
  const seen: number[] = []
  const tried = { numRuns: Math.ceil(cases) }
  await fc.assert(
    fc.asyncProperty(texts, fc.constantFrom(...commands), async (text, words) => {
      writeFileSync(path, text)
      const { code } = await unharmedBy(words, place)
      seen.push(code)
      after?.(code, words)
    }),
    tried,
  )
  const countOf = (code: number): number => seen.filter((one) => one === code).length
  return [...new Set(seen)].filter((code) => countOf(code) > tried.numRuns / 100)
}
