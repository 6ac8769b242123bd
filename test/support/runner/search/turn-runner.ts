/** Inside vitest: runs the cases of a generator from its position on, until its turn or its lap ends. */

import { env } from 'node:process'
import { TestRunner } from 'vitest'
import type { RunnerTask } from 'vitest'
import { logCase } from './search-log.ts'
import type { CaseEntry } from './search-log.ts'

/** As JSON in LOCKSIM_TURN. */
export interface SearchTurn {
  readonly log: string
  readonly file: string
  readonly position: number
  /** The case with which a lap begins, modulo their number. */
  readonly offset: number
  readonly seed: number
  /** After this time, only the first case of the turn begins. */
  readonly endsAtMs: number
}

const casesIn = (task: RunnerTask): readonly RunnerTask[] => {
  if (task.mode === 'skip') return []
  return task.type === 'test' ? [task] : task.tasks.flatMap(casesIn)
}

// oxlint-disable-next-line import/no-default-export -- vitest loads it so
export default class TurnRunner extends TestRunner {
  private readonly turn: SearchTurn = JSON.parse(env['LOCKSIM_TURN'] ?? '')
  private position = this.turn.position
  private cases: readonly RunnerTask[] = []

  override async onBeforeRunTask(test: RunnerTask): Promise<void> {
    if (this.cases.length === 0) this.cases = casesIn(test.file)
    const { turn, position, cases } = this
    const isOver =
      position > turn.position && (position % cases.length === 0 || Date.now() > turn.endsAtMs)
    if (isOver || test !== cases[(turn.offset + position) % cases.length]) test.mode = 'skip'
    else this.log(test, 'begun')
    await super.onBeforeRunTask(test)
  }

  override onAfterRunTask(test: RunnerTask): void {
    this.log(test, test.result?.state === 'pass' ? 'passed' : 'failed')
    this.position++
    super.onAfterRunTask(test)
  }

  private log({ fullTestName = '' }: RunnerTask, state: CaseEntry['state']): void {
    const { log, file, seed } = this.turn
    logCase(log, {
      file,
      seed,
      state,
      cases: this.cases.length,
      name: fullTestName.replaceAll(' > ', ' '),
    })
  }
}
