/** Loads real code as a lock, from the path of its module. */

import { basename } from 'node:path'
import { isReservedName } from '#algorithms'
import type { AnswerNotes, AnyLock, EarlierMembers, ObservedCode, RealCode } from '#algorithms'
import { given } from '../../engine/plan/defaults.ts'
import { checkStated } from '../../engine/plan/service-options.ts'
import { withLongLease } from './long-lease.ts'
import { backends, theRealm } from '../../real-code/adapter/backends/index.ts'
import { reactsToStop } from '../../engine/runner/reacts-to-stop.ts'
import { checkAlgorithm } from '../../user-code/load/check-shape.ts'
import { asLockName, nameOfIndex } from '../../user-code/load/index-name.ts'
import { inspectModule } from '../../real-code/adapter/module.ts'
import { observeLock } from '../../real-code/adapter/observe.ts'
import { undeclaredPermits } from '../../real-code/adapter/permits/admitted-clients.ts'
import { realLock, usedServices } from '../../real-code/adapter/real-lock.ts'
import { UNSEEN_HOLDER } from '../../real-code/adapter/observe-holder.ts'
import { packageWith } from '../../user-code/modules/package-file.ts'
import { secretsOf } from '../../real-code/node/secrets.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { maskedData } from '../../engine/run/masked-events.ts'
import { slowFilesAdvice, withLoadTimes } from './slow-files.ts'
import { withLargePackages } from '../../real-code/adapter/large-packages.ts'

const unpatchedText = (client: string): string =>
  `locksim cannot follow the requests of ${client}, so it may blame the wrong job of a process`

const IN_TRANSACTION = 'work that writes only through its transaction'

const stemOf = (file: string): string => basename(file).replace(/(?:\.sim)?\.\w+$/, '')

/** The default name: `my-lock` for `my-lock.sim.ts`; its package for `index.sim.ts`; `redlock.sim` if there is a built-in lock `redlock`. */
const nameFrom = (file: string): string => {
  const name = stemOf(file) === 'index' ? nameOfIndex(file) : asLockName(stemOf(file)) || 'lock'
  return isReservedName(name) ? `${name}.sim` : name
}

const envFileText = (file: string): string =>
  `it read ${basename(file)} (secrets are masked); set \`locksim.env\` to prevent that`

/** A migration that was left out may be why a lock does not start. */
const withWarnings = <Result>(warnings: readonly string[], start: () => Result): Result => {
  try {
    return start()
  } catch (error) {
    if (error instanceof InputError) error.message = [error.message, ...warnings].join('\n')
    throw error
  }
}

const observeModule = (path: string, file: string, exportName?: string) => {
  const { modules, patches } = theRealm()
  const [[{ declared, takesLost, inputs, warnings, largePackages, ...seen }, files], times] =
    withLoadTimes(() =>
      modules.withFiles(() => {
        const { declared, takesLost, inputs, warnings, ...exported } = inspectModule(
          path,
          file,
          exportName,
        )
        const name = declared.name ?? nameFrom(file)
        const [lock, large] = withWarnings(warnings, () =>
          withLargePackages(() =>
            observeLock(path, file, declared, { name, exportName, ...exported }),
          ),
        )
        const reacts = declared.reactsToStop ?? reactsToStop(realLock(lock))
        const largePackages = declared.isolate === true ? undefined : large
        return {
          ...lock,
          declared,
          takesLost,
          inputs,
          warnings,
          largePackages,
          reactsToStop: reacts,
        }
      }),
    )
  const { service: statedOptions, staysAfterRelease, accepts } = declared
  const holdMaxMs = declared.renews === false ? () => seen.leaseMs : undefined
  const drawnAs = declared.name === undefined && stemOf(file) === 'index' ? 'index' : undefined
  const lock = {
    ...realLock(seen),
    ...seen.settings,
    ...given({ statedOptions, drawnAs, staysAfterRelease, accepts, holdMaxMs }),
  }
  checkStated(`${path}: locksim.service`, [lock], statedOptions)
  const { hooks, observed: first } = lock.realCode as RealCode
  const { assumedWork = [], lossReport, ...ofForm } = seen.form.notesOn?.(seen) ?? {}
  const backend = backends[seen.place.service]
  const { hasNoLock = false } = seen.form
  const { envFiles, mask } = secretsOf(file)
  const read = [...inputs, ...[...envFiles].map(envFileText)]
  const observed: ObservedCode = {
    ...first,
    takesLost,
    ...ofForm,
    expiresOnServer: seen.ttlMs === seen.leaseMs,
    measuredLeaseMs: seen.isLeaseMeasured === true ? seen.leaseMs : undefined,
    awaitedReplicas: seen.replicas?.awaited ?? (backend.replicaAt && first.readReplicas && 0),
  }
  const packages = new Set(files.map((one) => packageWith(one)))
  const isLoaded = (name: string): boolean => packages.has(name)
  const notes: AnswerNotes = {
    ...backend.advice,
    backend: backend.name,
    clients: backend.libraries.clients.map(([name]) => name).filter(isLoaded),
    provider: backend.providerAt?.(seen.endpoints[backend.service]),
    assumedWork: [...assumedWork, ...(seen.transaction ? [IN_TRANSACTION] : [])],
    ...given({ lossReport, onlyIf: declared.onlyIf }),
    flaw: seen.flaw,
    ...(!hasNoLock && { place: `"${seen.place.name}" on ${backend.name}` }),
    undeclaredPermits:
      declared.permits === undefined && !hasNoLock ? undeclaredPermits(seen) : undefined,
    errorHints: usedServices(seen)
      .flatMap((service) => backends[service].errorHints ?? [])
      .filter(([, , name]) => name === undefined || isLoaded(name))
      .map(([error, hint]) => [error, hint] as const),
    envFiles,
    ...given({ slowFiles: slowFilesAdvice(lock, file, times) }),
    ...(read.length > 0 && { inputs: read }),
    warnings: [
      ...warnings,
      ...(seen.holderBy === 'told' ? [UNSEEN_HOLDER] : []),
      ...(seen.placeWarnings ?? []),
      ...Object.values(backends).flatMap((one) => one.warningsOn?.(seen) ?? []),
      ...patches.missingIn(files).map(unpatchedText),
    ],
  }
  const realCode = { hooks: { ...hooks, largePackages }, observed, notes: maskedData(notes, mask) }
  const earlier: EarlierMembers = {
    isRealCode: true,
    jobQueue: first.jobQueue,
    observedWork: first.work,
  }
  const checked = checkAlgorithm({ ...lock, ...earlier, realCode }, path, hasNoLock) as AnyLock
  return {
    lock: withLongLease(checked),
    files,
  }
}

/**
 * Loads a module and observes what its lock does. `files` are those that its code uses.
 *
 * @param exportName the export that is the lock, if the module has several
 * @throws InputError for a module that cannot be loaded, or whose lock cannot be identified
 */
export const loadRealLock = (path: string, file: string, exportName?: string) => {
  try {
    return observeModule(path, file, exportName)
  } catch (error) {
    if (error instanceof InputError) error.message = secretsOf(file).mask(error.message)
    throw error
  }
}
