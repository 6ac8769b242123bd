/** Makes the indices of a server and of the model comparable: only their order is the same. */

import { isFound } from './steps.ts'
import type { Answer } from './steps.ts'

/** The indices that one side has answered in a sequence. */
export class Indices {
  private readonly seen = new Set<number>()
  private readonly hasOwnServer: boolean

  constructor(hasOwnServer: boolean) {
    this.hasOwnServer = hasOwnServer
  }

  /** The answer, with each index replaced by its position among the earlier ones. */
  relative(answer: Answer | undefined): unknown {
    if (!isFound(answer)) return answer
    const { index, pair } = answer
    if (pair === undefined) return this.hasOwnServer ? { index: this.position(index) } : {}
    const relative = { ...pair, modifyIndex: this.position(pair.modifyIndex) }
    return { index: this.position(index), pair: relative }
  }

  private position(index: number): string {
    const { seen } = this
    const lower = [...seen].filter((each) => each < index).length
    const position = `${seen.has(index) ? 'known' : 'new'}, above ${lower}`
    seen.add(index)
    return position
  }
}
