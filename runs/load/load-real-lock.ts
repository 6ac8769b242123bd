/** Loads real code as a lock, from the path of its module. */

import { basename } from 'node:path'
import { algorithms } from '#algorithms'
import type { AnyLock } from '#algorithms'
import { given } from '../plan/defaults.ts'
import { checkStated } from '../plan/service-options.ts'
import { reactsToStop } from '../run/reacts-to-stop.ts'
import { checkAlgorithm } from './check-shape.ts'
import { asLockName, nameOfIndex } from './index-name.ts'
import { inspectModule } from '../real/module.ts'
import { observe } from '../real/observe.ts'
import { realLock } from '../real/real-lock.ts'
import { theRealm } from '../node/realm.ts'

/** The lock, and the files that its code uses. */
interface LoadedRealLock {
  readonly lock: AnyLock
  readonly files: readonly string[]
}

const stemOf = (file: string): string => basename(file).replace(/(?:\.sim)?\.\w+$/, '')

/** The default name: `my-lock` for `my-lock.sim.ts`; its package for `index.sim.ts`; `redlock.sim` if there is a built-in lock `redlock`. */
const nameFrom = (file: string): string => {
  const name = stemOf(file) === 'index' ? nameOfIndex(file) : asLockName(stemOf(file)) || 'lock'
  return algorithms.some((known) => known.name === name) ? `${name}.sim` : name
}

/**
 * Loads a module and observes what its lock does.
 *
 * @param exportName the export that is the lock, if the module has several
 * @throws InputError for a module that cannot be loaded, or whose lock cannot be identified
 */
export const loadRealLock = (path: string, file: string, exportName?: string): LoadedRealLock => {
  const [lock, files] = theRealm().modules.withFiles(() => {
    const { declared, due, functions } = inspectModule(path, file, exportName)
    const name = declared.name ?? nameFrom(file)
    const seen = observe(path, file, declared, {
      name,
      functions,
      exportName,
      periodMs: due?.everyMs,
    })
    const observed = realLock({
      ...seen,
      due,
      reactsToStop: declared.reactsToStop ?? reactsToStop(realLock(seen)),
    })
    const { service: statedOptions } = declared
    checkStated(`${path}: locksim.service`, [observed], statedOptions)
    const drawnAs = declared.name === undefined && stemOf(file) === 'index' ? 'index' : undefined
    return { ...observed, ...given({ statedOptions, drawnAs }) }
  })
  return { lock: checkAlgorithm(lock, path) as AnyLock, files }
}
