/** Recordings on disk, one per line as JSON. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { AnyComparison } from './comparison.ts'

/** A recording and its source. */
export interface Recorded {
  /** For an example, what it shows; otherwise the subject that it was drawn from. */
  readonly title: string
  readonly isExample: boolean
  readonly recording: unknown
}

/** The source folder, also for the compiled files in `dist/test/fidelity/conformance`. */
const FOLDER = fileURLToPath(new URL('.', import.meta.url)).replace(/dist([\\/])test/, 'test')

export const RECORDED_FOLDER = `${FOLDER}recorded/`

const fileOf = ({ name }: AnyComparison): string => `${RECORDED_FOLDER}${name}.jsonl`

/** The recordings of a comparison; none if there is no file. */
export const readRecorded = (comparison: AnyComparison): readonly Recorded[] => {
  const file = fileOf(comparison)
  if (!existsSync(file)) return []
  return readFileSync(file, 'utf8')
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as Recorded)
}

export const writeRecorded = (comparison: AnyComparison, recorded: readonly Recorded[]): void => {
  writeFileSync(fileOf(comparison), recorded.map((each) => `${JSON.stringify(each)}\n`).join(''))
}

/** How often a command must be recorded in one situation. */
const OFTEN_ENOUGH = 6

/** Selects recordings: first those that show a subject, or a command in a situation, that was not recorded often enough. */
export class Selection {
  private readonly needed: Recorded[] = []
  private readonly others: Recorded[] = []
  private readonly counts = new Map<string, number>()
  private readonly comparison: AnyComparison
  private readonly max: number

  constructor(comparison: AnyComparison, max: number) {
    this.comparison = comparison
    this.max = max
  }

  get chosen(): readonly Recorded[] {
    const { needed, others, max } = this
    return [...needed, ...others.slice(0, Math.max(0, max - needed.length))]
  }

  offer(recorded: Recorded): void {
    const { needed, others, max } = this
    const covered = new Set(
      [...this.comparison.covers(recorded.recording)].map((pair) => pair.join(' ')),
    )
    // A subject may have no commands of its own.
    covered.add(recorded.title)
    const isNeeded = [...covered].some((each) => (this.counts.get(each) ?? 0) < OFTEN_ENOUGH)
    if (!recorded.isExample && (!isNeeded || needed.length >= max)) {
      if (others.length < max) others.push(recorded)
      return
    }
    for (const each of covered) this.counts.set(each, (this.counts.get(each) ?? 0) + 1)
    needed.push(recorded)
  }
}
