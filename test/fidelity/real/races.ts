/** `node dist/test/fidelity/real/races.js`: how often the races of `knex` and Medusa occur on a real and a simulated PostgreSQL, without any fault. */

import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { createJiti } from 'jiti'
import type { AnyLock } from '#algorithms'
import { PACKAGE_FOLDER } from '../../../runs/files/version.ts'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import { run } from '../../../runs/engine/runner/runner.ts'
import { loadAlgorithms } from '../../../runs/user-code/load/load-locks.ts'
import { howToInstall } from '../conformance/installation.ts'
import { connected } from '../conformance/sql/postgres.ts'
import { POSTGRES } from './backends.ts'
import { redirectConnections } from './redirect.ts'

interface Instance {
  acquire(name: string): Promise<unknown>
  release(held: unknown): Promise<unknown>
}

const TURNS = 100
const STARTING = 6
const CALLING = 3
const gapOf = (turn: number): number => 1 + (turn % 5)
const moduleNamed = (name: string): string =>
  join(PACKAGE_FOLDER, 'test/packages/postgres', `${name}.sim.ts`)

/** Each has its own pool of connections. */
const instancesOf = async (name: string, count: number): Promise<readonly Instance[]> => {
  const jiti = createJiti(import.meta.url, { moduleCache: false })
  const instances: Instance[] = []
  while (instances.length < count) instances.push(await jiti.import<Instance>(moduleNamed(name)))
  return instances
}

const countOf = async (occurs: (turn: number) => Promise<boolean>): Promise<string> => {
  let count = 0
  for (let turn = 0; turn < TURNS; turn++) if (await occurs(turn)) count++
  return `${count} of ${TURNS}`
}

const migrate = (instance: Instance): Promise<boolean> =>
  instance
    .acquire('')
    .then((held) => instance.release(held))
    .then(
      () => true,
      () => false,
    )

const firstStarts = async (port: number): Promise<string> => {
  const admin = await connected(port)
  const instances = await instancesOf('knex-first-start', STARTING)
  return countOf(async (turn) => {
    await admin.query('DROP TABLE IF EXISTS knex_migrations, knex_migrations_lock')
    const gapMs = gapOf(turn)
    await Promise.all(instances.map((each, at) => sleep(at * gapMs).then(() => migrate(each))))
    return !(await migrate(instances[0] as Instance))
  })
}

const callsAtOnce = async (): Promise<string> => {
  const instances = await instancesOf('medusa-postgres', CALLING)
  return countOf(async (turn) => {
    const calls = await Promise.allSettled(instances.map((each) => each.acquire(`cart-${turn}`)))
    return calls.filter(({ status }) => status === 'fulfilled').length > 1
  })
}

/** By then all first starts are over. */
const LATER_MS = 2_000
const locks = new Map<string, AnyLock>()

/** Each simulated client tries once, at its time. Returns those that got the lock. */
const simulatedHolders = async (
  name: string,
  seed: number,
  startMs: readonly number[],
): Promise<readonly string[]> => {
  const module = moduleNamed(name)
  const algorithm = (locks.get(name) ?? (await loadAlgorithms([module]))[0]) as AnyLock
  locks.set(name, algorithm)
  const workload = { startMs: [...startMs], retryMs: 2 * LATER_MS }
  const plan = parsePlan({
    format: 'locksim-plan/1',
    algorithm: module,
    clients: startMs.length,
    seed,
    workload,
    horizonMs: 2 * LATER_MS,
  })
  const holders: string[] = []
  run(plan, {
    algorithm,
    checkers: [],
    fact: ({ kind, node }) => void (kind === 'granted' && holders.push(node)),
  })
  return holders
}

const simulatedFirstStarts = (): Promise<string> =>
  countOf(async (turn) => {
    const starts = Array.from({ length: STARTING }, (_, at) => at * gapOf(turn))
    const holders = await simulatedHolders('knex-first-start', turn, [...starts, LATER_MS])
    return !holders.includes(`client-${STARTING + 1}`)
  })

const simulatedCallsAtOnce = (): Promise<string> =>
  countOf(async (turn) => {
    const starts = Array.from({ length: CALLING }, () => 0)
    return (await simulatedHolders('medusa-postgres', turn, starts)).length > 1
  })

const installation = howToInstall(POSTGRES.needs)
if (installation === undefined) {
  const { port } = await POSTGRES.start(moduleNamed('medusa-postgres'))
  redirectConnections({ database: port })
  // knex prints each refusal.
  const { log } = console
  console.log = () => undefined
  log(`knex, 6 instances start 1 to 5 ms apart: locked out after ${await firstStarts(port)}`)
  log(`Medusa, 3 calls at once: several get the lock in ${await callsAtOnce()}`)
  log(`simulated: knex ${await simulatedFirstStarts()}, Medusa ${await simulatedCallsAtOnce()}`)
} else console.log(`races: skipped; to install what is missing: ${installation}`)
process.exit(0)
