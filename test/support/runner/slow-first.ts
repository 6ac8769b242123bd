/** Starts the slow files first, so that no core is idle at the end. */

import { posix } from 'node:path'
import { BaseSequencer } from 'vitest/node'
import type { TestSpecification } from 'vitest/node'
import { recordedCosts } from './budget/costs.ts'

/** In a clean checkout vitest knows no durations, so this uses the recorded ones. */
export class SlowFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const costs = recordedCosts()
    const timeOf = ({ moduleId }: TestSpecification): number =>
      costs.get(posix.relative(this.ctx.config.root, moduleId))?.cpuMs ?? 0
    return (await super.sort(files)).toSorted(
      (one, other) =>
        one.project.name.localeCompare(other.project.name) || timeOf(other) - timeOf(one),
    )
  }
}
