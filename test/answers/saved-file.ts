/** The files in `saved/`: the plans that searches have found. They contain no expected answer. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { AnyAlgorithm } from '#algorithms'
import { referenceOf } from '../../runs/engine/plan/loaded.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import type { Plan, PlanInput } from '../../runs/engine/plan/plan.ts'

/** Whether searches save what they find. */
export const isSaving = process.env['UPDATE'] === '1'

/** Without its lock, whose path depends on the machine. */
export type SavedPlan = Omit<PlanInput, 'algorithm'>

export const savedPlanOf = ({ algorithm: _path, ...plan }: PlanInput): SavedPlan => plan

export const restoredPlan = (plan: SavedPlan, lock: AnyAlgorithm): Plan =>
  parsePlan({ ...plan, algorithm: referenceOf(lock) })

/** The file of a topic, which has a list for each search. */
export const savedFile = <Item>(topic: string, tests = `test/answers/${topic}`) => {
  const path = join(import.meta.dirname, 'saved', `${topic}.json`)
  const all = (): Record<string, readonly Item[]> =>
    existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {}
  return {
    read(search: string): readonly Item[] {
      const items = all()[search]
      if (items !== undefined) return items
      throw new Error(
        `nothing is saved for ${search}; run UPDATE=1 npm run test:release -- ${tests} --case <name of this test>`,
      )
    },
    /** Writes a line for each item, so that a diff shows which one has changed. */
    write(search: string, items: readonly Item[]): void {
      const lists = Object.entries({ ...all(), [search]: items }).map(
        ([name, list]) =>
          `${JSON.stringify(name)}: [${list.map((item) => `\n  ${JSON.stringify(item)}`).join()}\n]`,
      )
      writeFileSync(path, `{\n${lists.toSorted().join(',\n')}\n}\n`)
    },
  }
}
