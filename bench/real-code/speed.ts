/** Speed of real code, compared with the model of the same lock, and with the cost of its client library alone. */

import { join } from 'node:path'
import { parseArgs } from 'node:util'
import type { AnyLock } from '#algorithms'
import { PACKAGE_FOLDER } from '../../runs/files/version.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import type { Plan, PlanInput } from '../../runs/engine/plan/plan.ts'
import { run } from '../../runs/engine/runner/runner.ts'
import { loadRealLock } from '../../runs/real-code/adapter/load-real-lock.ts'
import { withTraps } from '../../runs/user-code/traps/traps.ts'
import { measure, median, ratioOf } from '../measure.ts'
import type { Rate } from '../measure.ts'
import { useRedis } from './alone.ts'
import { packageNamed } from './drawn.ts'

const USAGE = `node dist/bench/real-code/speed.js [options]

  --runs <n>      runs of each lock in a round (default 100)
  --postgres      only the locks on PostgreSQL
  --first <lock>  only the first runs of this package or model, while the engine still compiles: what \`fuzz\` does most`

const CLIENTS = 2
const ROUNDS = 2
const MEASUREMENTS = 15

/** A package and the model of the same lock. */
const PAIRS = [
  { name: 'ioredis-class', model: 'redis-set-px' },
  { name: 'redlock-5', model: 'node-redlock' },
] as const

/** Locks on `pg` in `test/answers/locks`, and the model of the same lock. */
const ON_POSTGRES = [
  { file: 'pg-sessions.sim.mjs', name: 'advisory', model: 'postgres-advisory' },
  { file: 'pg-sessions.sim.mjs', name: 'forUpdate', model: 'db-for-update' },
  { file: 'pg-rows.sim.mjs', name: 'lease', model: 'shedlock' },
] as const

/** Three clients that take the lock three times, without faults. */
const calmPlanOf = (algorithm: string, seed: number): Plan =>
  parsePlan({ format: 'locksim-plan/1', algorithm, clients: 3, rounds: 3, seed })

/** Two clients that take the lock twice, one of which is paused. */
const planOf = (algorithm: string, seed: number): Plan => {
  const input: PlanInput = {
    format: 'locksim-plan/1',
    algorithm,
    seed,
    clients: CLIENTS,
    rounds: ROUNDS,
    workload: { startMs: [0, 50], workMs: 100, thinkMs: 100, retryMs: 100 },
    faults: [{ kind: 'pause', node: 'client-1', at: 20, forMs: 500 }],
  }
  return parsePlan(input)
}

let seeds = 0

const inMs = (perSecond: number): string => `${(1_000 / perSecond).toFixed(2)} ms`

const { values } = parseArgs({
  options: {
    runs: { type: 'string', default: '100' },
    first: { type: 'string' },
    postgres: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
})
const runs = Number(values.runs)
if (values.help) console.log(USAGE)
else if (values.first !== undefined) {
  const name = values.first
  const isPackage = PAIRS.some((pair) => pair.name === name)
  const options = isPackage ? { algorithm: packageNamed(name) } : {}
  const startMs = performance.now()
  withTraps(() => {
    for (let seed = 0; seed < runs; seed++) run(planOf(name, seed), options)
  })
  console.log(`${name}: ${inMs((runs * 1_000) / (performance.now() - startMs))} a run`)
} else {
  const repeated = (once: (seed: number) => void) => (): number => {
    withTraps(() => {
      for (let index = 0; index < runs; index++) once(seeds++)
    })
    return runs
  }
  const compare = (name: string, algorithm: AnyLock, model: string, plan: typeof planOf): void => {
    const [real, modelled] = measure([
      { name, work: repeated((seed) => run(plan(algorithm.name, seed), { algorithm })) },
      { name: model, work: repeated((seed) => run(plan(model, seed))) },
    ]) as [Rate, Rate]
    const [slow, fast] = [inMs(real.perSecond), inMs(modelled.perSecond)]
    const ratio = ratioOf(modelled, real).toFixed(1)
    console.log(`${name}: ${slow} a run, ${ratio} × the model ${model} (${fast})`)
  }
  for (const { file, name, model } of ON_POSTGRES) {
    const { lock } = loadRealLock(file, join(PACKAGE_FOLDER, 'test/answers/locks', file), name)
    compare(`pg, ${name}`, lock, model, calmPlanOf)
  }
  if (values.postgres) process.exit()
  for (const { name, model } of PAIRS) compare(name, packageNamed(name), model, planOf)
  const rates: number[] = []
  for (let round = 0; round < MEASUREMENTS; round++) {
    const startMs = performance.now()
    for (let index = 0; index < runs; index++) await useRedis(CLIENTS, ROUNDS)
    rates.push((runs * 1_000) / (performance.now() - startMs))
  }
  console.log(`ioredis alone, with a server that answers at once: ${inMs(median(rates))}`)
}
