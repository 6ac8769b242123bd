/** Writes modules that use the npm packages of two models, with the settings that a plan gives the model. */

import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { AnyLock } from '#algorithms'
import { PACKAGE_FOLDER } from '../../../runs/files/version.ts'
import type { Plan } from '../../../runs/engine/plan/plan.ts'
import '../../../runs/user-code/load/node-host.ts'
import { loadRealLock } from '../../../runs/real-code/adapter/load-real-lock.ts'
import { resolvePlan } from '../../../runs/engine/run/resolve-plan.ts'

/** The folder for the modules. From there they find the packages, and git ignores them. */
const FOLDER = join(PACKAGE_FOLDER, 'node_modules/.cache/locksim')

type Settings = Readonly<Record<string, number | boolean | string>>

const clientsOf = (hosts: readonly string[], { commandTimeoutMs }: Settings): string => {
  const options = commandTimeoutMs === 0 ? 'host' : `host, commandTimeout: ${commandTimeoutMs}`
  return `
import { Redis } from 'ioredis'
const clients = ${JSON.stringify(hosts)}.map((host) => new Redis({ ${options} }))`
}

const redlockOptions = (settings: Settings): string =>
  JSON.stringify({
    driftFactor: Number(settings['driftPerMille']) / 1_000,
    retryCount: settings['retryCount'],
    retryDelay: settings['retryDelayMs'],
    retryJitter: settings['retryJitterMs'],
    automaticExtensionThreshold: settings['automaticExtensionThresholdMs'],
  })

const redlock4 = (settings: Settings): string => `
import Redlock from 'redlock4'
const redlock = new Redlock(clients, ${redlockOptions(settings)})
export const acquire = (name) => redlock.lock(name, ${settings['ttlMs']})
export const release = (lock) => lock.unlock()
export const validUntil = (lock) => lock.expiration`

const redlock5 = (settings: Settings): string => `
import Redlock from 'redlock'
const redlock = new Redlock(clients, ${redlockOptions(settings)})
export const acquire = (name) => redlock.acquire([name], ${settings['ttlMs']})
export const release = (lock) => lock.release()
export const validUntil = (lock) => lock.expiration`

/** The routine ends when the lock is to be released. */
const redlock5Using = (settings: Settings): string => `
import Redlock from 'redlock'
const redlock = new Redlock(clients, ${redlockOptions(settings)})
export const acquire = (name, lost) =>
  new Promise((resolve, reject) => {
    const used = redlock.using([name], ${settings['ttlMs']}, (signal) => {
      signal.addEventListener('abort', () => lost(signal.error))
      return new Promise((end) => resolve({ end, used: () => used }))
    })
    used.catch(reject)
  })
export const release = ({ end, used }) => {
  end()
  return used()
}`

const semaphore = (settings: Settings): string => {
  const isMutex = settings['kind'] === 'mutex'
  const options = JSON.stringify({
    lockTimeout: settings['ttlMs'],
    acquireTimeout: settings['acquireTimeoutMs'],
    retryInterval: settings['retryMs'],
    refreshInterval: settings['refreshMs'],
  })
  return `
import { Mutex, RedlockMutex } from 'redis-semaphore'
export const acquire = async (name, lost) => {
  const options = { ...${options}, onLockLost: lost }
  const mutex = new ${isMutex ? 'Mutex(clients[0]' : 'RedlockMutex(clients'}, name, options)
  return (await mutex.tryAcquire()) && mutex
}
export const release = (mutex) => mutex.release()`
}

/** Parameters of the models that no published version of the packages has. */
const ONLY_MODELLED = ['expirationCheck', 'elapsedCheck', 'failedRefreshIsLoss']

interface Package {
  readonly text: string
  readonly key: string
  readonly renews: boolean
}

const packageOf = (model: string, settings: Settings): Package | undefined => {
  if (ONLY_MODELLED.some((name) => settings[name] === true)) return undefined
  if (model === 'redis-semaphore') {
    return { text: semaphore(settings), key: 'mutex:lock', renews: settings['refreshMs'] !== 0 }
  }
  const { autoExtend, version } = settings
  if (version === '5.0.0-beta.2') {
    const text = autoExtend === true ? redlock5Using(settings) : redlock5(settings)
    return { text, key: 'lock', renews: autoExtend === true }
  }
  return version === '4.2.0' && autoExtend === false
    ? { text: redlock4(settings), key: 'lock', renews: false }
    : undefined
}

const loaded = new Map<string, AnyLock>()

/** The package with the settings of this plan of its model, and the plan for it; undefined if the package does not support them. */
export const packageFor = (
  plan: Plan,
): { readonly lock: AnyLock; readonly plan: Plan } | undefined => {
  const { groups, parameters } = resolvePlan(plan)
  const found = packageOf(plan.algorithm, parameters)
  if (found === undefined) return undefined
  const servers = groups.flatMap(({ nodes }) => nodes)
  const isSingle = parameters['kind'] === 'mutex'
  const said = { leaseMs: parameters['ttlMs'], renews: found.renews, key: found.key }
  const text = [
    clientsOf(isSingle ? ['redis'] : servers, parameters),
    found.text,
    `export const locksim = ${JSON.stringify(said)}\n`,
  ].join('\n')
  let lock = loaded.get(text)
  if (lock === undefined) {
    const file = join(FOLDER, `${plan.algorithm}-${loaded.size}.sim.ts`)
    mkdirSync(FOLDER, { recursive: true })
    writeFileSync(file, text)
    lock = loadRealLock(file, file).lock
    loaded.set(text, lock)
  }
  const { servers: _, ...rest } = plan
  const faults = plan.faults.map((fault) =>
    fault.kind === 'message' && fault.operation === 'set' && plan.algorithm === 'node-redlock'
      ? { ...fault, operation: 'eval' }
      : fault,
  )
  const own = { ...rest, faults, algorithm: lock.name, parameters: {} }
  return {
    lock,
    plan: isSingle && plan.servers !== undefined ? { ...own, servers: plan.servers } : own,
  }
}
