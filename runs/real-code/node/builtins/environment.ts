/** The running process, and the functions of the host. The realm passes both in a global before it loads anything. */

import type { HostFunctions, Outside } from '../outside.ts'

/** The name of that global. It is deleted before the first module of a program is loaded. */
const GIVEN = 'locksim'

/** The environment of the code in this folder. */
export const { outside, host } = Reflect.get(globalThis, GIVEN) as {
  /** The running process. */
  readonly outside: Outside
  readonly host: HostFunctions
}

Reflect.deleteProperty(globalThis, GIVEN)

/** The `process` of the running program. */
export const currentProcess = (): NodeJS.Process =>
  Reflect.get(globalThis, 'process') as NodeJS.Process

/** Returns a function for data that each process has separately, such as a counter in a module of Node. */
export const eachOwn = <Thing>(make: () => Thing): (() => Thing) => {
  const key = Symbol('own')
  return () => {
    const memory = outside.memory()
    const known = memory.get(key) as Thing | undefined
    if (known !== undefined) return known
    const made = make()
    memory.set(key, made)
    return made
  }
}
