/** Gives each process its own generators of ids in a kept runtime of Prisma, because they have counters and pools of random bytes. */

import { internalsOf } from '../../../user-code/modules/prisma-runtime.ts'

/** The argument of `uuid(4)`, which has no state, so that most schemas need no copy. */
const RANDOM_UUID = 4

/** @param ownCopy the exports of the running process's copy of the same file */
export const separateGenerators = (exports: unknown, ownCopy: () => unknown): void => {
  for (const [index, { prototype }] of (internalsOf(exports)?.generators ?? []).entries()) {
    const generate = prototype.generate.bind(prototype)
    prototype.generate = (argument) =>
      index === 0 && argument === RANDOM_UUID
        ? generate(argument)
        : internalsOf(ownCopy())?.generators[index]?.prototype.generate(argument)
  }
}
