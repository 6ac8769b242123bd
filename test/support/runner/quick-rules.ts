/** The quick files share a process, so none may leave it changed for the next. */

import { afterAll } from 'vitest'

/** The permanent traps replace `process.env` with a getter. */
const isTrapped = (): boolean => Object.getOwnPropertyDescriptor(process, 'env')?.get !== undefined
const wasTrapped = isTrapped()

afterAll(() => {
  if (wasTrapped || !isTrapped()) return
  throw new Error(
    'A command in this file has loaded the module of a user, which sets traps for good. Move that test to a file *.long.test.ts.',
  )
})
