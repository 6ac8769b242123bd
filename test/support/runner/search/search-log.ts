/** The log of a search: its seed, then a line whenever a case begins or ends. Positions and coverage follow from it. */

import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'

export interface CaseEntry {
  readonly file: string
  /** The number of cases in a lap. */
  readonly cases: number
  readonly name: string
  readonly seed: number
  readonly state: 'begun' | 'passed' | 'failed'
}

export const beginLog = (path: string, seed: number): void => {
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, JSON.stringify({ seed }))
}

/** The line break comes first, so that a line that a kill has cut off damages no other. */
export const logCase = (path: string, entry: CaseEntry): void =>
  appendFileSync(path, `\n${JSON.stringify(entry)}`)

export const readLog = (
  path: string,
): { readonly seed: number; readonly entries: readonly CaseEntry[] } => {
  const [head, ...entries] = readFileSync(path, 'utf8')
    .split('\n')
    .flatMap((line) => {
      try {
        return JSON.parse(line)
      } catch {
        return []
      }
    })
  return { seed: head?.seed, entries }
}

/** How far a generator has come. Its position counts the finished cases of all laps. */
export const coverageIn = (entries: readonly CaseEntry[], file: string) => {
  const own = entries.filter((entry) => entry.file === file)
  const last = own.at(-1)
  const position = own.filter(({ state }) => state !== 'begun').length
  return {
    position,
    cases: last?.cases,
    laps: position / (last?.cases ?? 1),
    failed: own.filter(({ state }) => state === 'failed'),
    unfinished: last?.state === 'begun' ? last : undefined,
  }
}
