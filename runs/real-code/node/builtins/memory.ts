/** Replacements for weak references: nothing is ever collected, so runs do not depend on the garbage collector. */

import { refused } from './partial-modules.ts'

/** `WeakRef`. */
class StrongRef<Target> {
  private readonly target: Target

  constructor(target: Target) {
    this.target = target
  }

  deref(): Target {
    return this.target
  }
}
Object.defineProperty(StrongRef, 'name', { value: 'WeakRef' })

/** `FinalizationRegistry`, which never calls back, because nothing is collected. */
class FinalizationRegistry {
  register(): void {
    // Nothing to wait for.
  }

  unregister(): boolean {
    return false
  }
}

const WAITS = {
  because: 'would stop all simulated processes',
  instead: '`await` with setTimeout from node:timers/promises',
}

/** Replaces the originals, which depend on the engine. */
export const fixMemory = (): void => {
  Object.assign(globalThis, { WeakRef: StrongRef, FinalizationRegistry })
  Object.assign(Atomics, {
    wait: refused('Atomics.wait()', WAITS),
    waitAsync: refused('Atomics.waitAsync()', WAITS),
  })
}
