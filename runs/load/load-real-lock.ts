/** Loads real code as a lock, from the path of its module. */

import { basename } from 'node:path'
import { algorithms } from '#algorithms'
import type { AnyLock, RealCodeNotes } from '#algorithms'
import { given } from '../plan/defaults.ts'
import { checkStated } from '../plan/service-options.ts'
import { backends, theRealm } from '../real/backends/index.ts'
import { reactsToStop } from '../run/reacts-to-stop.ts'
import { checkAlgorithm } from './check-shape.ts'
import { asLockName, nameOfIndex } from './index-name.ts'
import { inspectModule } from '../real/module.ts'
import { observe } from '../real/observe.ts'
import { realLock, usedServices } from '../real/real-lock.ts'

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
  const [[lock, seen], files] = theRealm().modules.withFiles(() => {
    const { declared, ...exported } = inspectModule(path, file, exportName)
    const name = declared.name ?? nameFrom(file)
    const seen = observe(path, file, declared, { name, exportName, ...exported })
    const observed = realLock({
      ...seen,
      reactsToStop: declared.reactsToStop ?? reactsToStop(realLock(seen)),
    })
    const { service: statedOptions } = declared
    checkStated(`${path}: locksim.service`, [observed], statedOptions)
    const drawnAs = declared.name === undefined && stemOf(file) === 'index' ? 'index' : undefined
    return [{ ...observed, ...seen.settings, ...given({ statedOptions, drawnAs }) }, seen] as const
  })
  const realCode: RealCodeNotes = {
    ...backends[seen.place.service].advice,
    errorHints: usedServices(seen).flatMap((service) => backends[service].errorHints ?? []),
    warnings: seen.realm.patches
      .missingIn(files)
      .map(
        (client) =>
          `locksim cannot follow the requests of ${client}: none of its patches fits. It may blame the wrong job of a process`,
      ),
  }
  return { lock: checkAlgorithm({ ...lock, realCode }, path) as AnyLock, files }
}
