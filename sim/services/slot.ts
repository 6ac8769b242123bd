/** The place for a large part of a service that built-in models do not need. A file in `sim/wire` fills it when it is imported. */

import { SimulationError } from '../kernel/errors.ts'

export class Slot<Part> {
  part: Part | undefined
  /** Imports that file. A host that can do so synchronously sets this, so that only runs that need the part pay for it. */
  load: (() => void) | undefined
  private readonly ifEmpty: string

  constructor(ifEmpty: string) {
    this.ifEmpty = ifEmpty
  }

  get(): Part {
    if (this.part === undefined) this.load?.()
    if (this.part === undefined) throw new SimulationError(this.ifEmpty)
    return this.part
  }
}
