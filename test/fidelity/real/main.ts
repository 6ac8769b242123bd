/** `npm run real-processes`: runs lock packages in Node processes against real servers, and compares that with simulated runs. */

import { readdirSync, rmSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { FactEvent } from '#sim'
import type { AnyLock } from '#algorithms'
import { lockCheckers } from '#checkers'
import { readPlan } from '../../../runs/files/plan-file.ts'
import { PACKAGE_FOLDER } from '../../../runs/files/version.ts'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import type { Plan, PlanInput } from '../../../runs/engine/plan/plan.ts'
import { run } from '../../../runs/engine/runner/runner.ts'
import { judge } from '../../../runs/engine/run/judge.ts'
import { headerOf } from '../../../runs/engine/run/setup.ts'
import type { RunSetup } from '../../../runs/engine/run/setup.ts'
import { loadAlgorithms } from '../../../runs/user-code/load/load-locks.ts'
import { howToInstall } from '../conformance/installation.ts'
import { watch } from '../../support/runner/watchdog.ts'
import { POSTGRES, REDIS } from './backends.ts'
import type { RealBackend } from './backends.ts'
import { differenceOf } from './compare.ts'
import { findings, holdersIn } from './findings.ts'
import type { Finding } from './findings.ts'
import { playOperations } from './operation-failures.ts'
import { postgresFindings } from './postgres-findings.ts'
import { effectOfPause, QUEUES, queuePausePlan } from './queue-pause.ts'
import { repairedCopy } from './repaired.ts'
import { RealRun } from './run.ts'
import type { Played } from './run.ts'
import { simulate } from './simulated.ts'
import { effectOfStop, STOPPED, stopPlan } from './stop-effect.ts'

const USAGE = `npm run real-processes [-- name …]

Runs the modules of test/packages in Node processes of their own, against real Redis and PostgreSQL servers. In a calm run and in one with a
paused holder, the servers must receive the same commands as in a simulated run; and every finding must show itself.
A pause must do the same to each job queue as in a simulated run, and SIGTERM to each lock with a handler.
On PostgreSQL every finding must show itself, and be gone after its repair.
Applications of test/answers/operations/apps must violate their invariant under a fault, and keep it after their repair.
Names choose: those of modules (redlock-5) and of findings (redlock-5-late), sigterm, postgres, or operations.`

const FOLDER = join(PACKAGE_FOLDER, 'test/packages')
const MODULE = /\.sim\.ts$/
/** Modules whose commands are not compared. */
const NOT_COMPARED: readonly string[] = [
  // They use Sentinel.
  'ioredis-sentinel',
  'node-redis-sentinel',
  // Their release never ends.
  'redlock-5-patient',
  'sesamecare-redlock-patient',
  // The number of their heartbeats, polls or renewals depends on the speed of the machine.
  'bottleneck',
  'node-redisson',
  'node-resque',
  'ts-safe-redis-leader',
  // Its lease is longer than a run may take.
  'nestjs-simple-redis-lock',
  // It stores the date as text.
  'redis-promise-lock',
]

/** How many start at a time. More would only slow each other down. */
const STARTING_MAX = 3

/** The time from the beginning of one trial to that of the next. Dozens of clients that begin together get their first lock late. */
const STAGGER_MS = 400

/** Something to test with real processes. */
interface Trial {
  readonly title: string
  readonly plan: Plan
  readonly setup: RunSetup
  readonly grantDelayMs?: number
  /** The problems, as lines; none if all is as expected. */
  readonly problemsOf: (played: Played) => readonly string[]
}

const PAUSE_AFTER_LEASE_MS = 4_000

/** A quorum grants a lock while the other servers may still ask for its script. */
const SETTLE_MS = 500

const plansFor = (module: string, leaseMs: number): Readonly<Record<string, PlanInput>> => {
  const format = 'locksim-plan/1'
  const at = { node: 'client-1', event: 'granted' } as const
  return {
    calm: { format, algorithm: module, clients: 1 },
    paused: {
      format,
      algorithm: module,
      // The second client begins when the lease of the first has certainly expired.
      workload: { startMs: [0, leaseMs + 1_500], workMs: 1_000 },
      faults: [{ kind: 'pause', node: 'client-1', at, forMs: leaseMs + PAUSE_AFTER_LEASE_MS }],
    },
  }
}

const planNamed = (name: string): Plan => readPlan(join(FOLDER, 'plans', `${name}.json`))

const lockOf = async (module: string): Promise<AnyLock> => {
  const [lock] = await loadAlgorithms([module])
  return lock as AnyLock
}

const agreementTrials = async (name: string): Promise<readonly Trial[]> => {
  const module = join(FOLDER, `${name}.sim.ts`)
  const lock = await lockOf(module)
  return Object.entries(plansFor(module, lock.leaseMs({} as never))).map(([kind, input]) => {
    const plan = parsePlan(input)
    const { result, conversations } = simulate(plan, lock)
    return {
      title: `${name}, ${kind}`,
      plan,
      setup: result.setup,
      grantDelayMs: SETTLE_MS,
      problemsOf: (played) => differenceOf(played.conversations, conversations),
    }
  })
}

/** With `repaired`, the module that replaces that of the plan, the bug must not occur. */
const findingTrial = async (name: string, finding: Finding, repaired?: string): Promise<Trial> => {
  const published = planNamed(name)
  const plan = { ...published, algorithm: repaired ?? published.algorithm }
  const { setup } = simulate(published, await lockOf(published.algorithm)).result
  return {
    title: `finding ${name}${repaired === undefined ? '' : ', repaired'}`,
    plan,
    setup,
    problemsOf({ facts, end }) {
      const { verdicts } = judge(lockCheckers, headerOf(plan, setup), facts, end)
      const isShown = finding.isShownBy({ verdicts, facts })
      const lines = facts.map((fact) => JSON.stringify(fact))
      if (repaired === undefined) return isShown ? [] : ['the bug did not occur', ...lines]
      if (isShown) return ['the bug still occurs', ...lines]
      return holdersIn(facts) === plan.clients ? [] : ['a client never got the lock', ...lines]
    },
  }
}

/** A plan that must have the same effect on real processes as on simulated ones. */
const effectTrial = async (
  title: string,
  plan: Plan,
  effectOf: (facts: readonly FactEvent[]) => string,
): Promise<Trial> => {
  const facts: FactEvent[] = []
  const algorithm = await lockOf(plan.algorithm)
  const { setup } = run(plan, { algorithm, fact: (event) => facts.push(event) })
  const simulated = effectOf(facts)
  return {
    title: `${title}: ${simulated}`,
    plan,
    setup,
    problemsOf(played) {
      const real = effectOf(played.facts)
      if (real === simulated) return []
      return [`real: ${real}`, ...played.facts.map((fact) => JSON.stringify(fact))]
    },
  }
}

const queueTrial = (name: string): Promise<Trial> =>
  effectTrial(
    `${name}, paused`,
    queuePausePlan(join(FOLDER, 'queues', `${name}.sim.ts`)),
    effectOfPause,
  )

const stopTrial = (path: string): Promise<Trial> =>
  effectTrial(`${basename(path)}, SIGTERM`, stopPlan(join(PACKAGE_FOLDER, path)), effectOfStop)

/** All of them, a few at a time. */
const prepareAll = async (
  trials: readonly Trial[],
  backend: RealBackend,
): Promise<readonly RealRun[]> => {
  const runs: RealRun[] = []
  const rest = [...trials.entries()]
  const next = async (): Promise<void> => {
    for (let one = rest.shift(); one !== undefined; one = rest.shift()) {
      const [index, { title, plan, setup }] = one
      watch(`the start of ${title}`)
      runs[index] = await RealRun.prepare(plan, setup, backend)
    }
  }
  await Promise.all(Array.from({ length: STARTING_MAX }, next))
  return runs
}

/** Plays them side by side, and returns for each whether it has failed. */
const playAll = async (
  trials: readonly Trial[],
  backend: RealBackend,
): Promise<readonly boolean[]> => {
  const runs = await prepareAll(trials, backend)
  watch('a trial with real processes that is not listed above')
  const play = async (
    { title, grantDelayMs, problemsOf }: Trial,
    index: number,
  ): Promise<boolean> => {
    const real = runs[index] as RealRun
    await sleep(index * STAGGER_MS)
    const problems = problemsOf(await real.play(grantDelayMs))
    await real.end()
    console.log([`${problems.length === 0 ? '✓' : '✗'} ${title}`, ...problems].join('\n    '))
    return problems.length > 0
  }
  return Promise.all(trials.map(play))
}

type IsAsked = (name: string) => boolean

const playOnRedis = async (isAsked: IsAsked): Promise<readonly boolean[]> => {
  const trials: Trial[] = []
  for (const file of readdirSync(FOLDER).filter((one) => MODULE.test(one))) {
    const name = file.replace(MODULE, '')
    if (isAsked(name) && !NOT_COMPARED.includes(name)) trials.push(...(await agreementTrials(name)))
  }
  for (const [name, finding] of Object.entries(findings)) {
    if (isAsked(name)) trials.push(await findingTrial(name, finding))
  }
  const queues = await Promise.all(QUEUES.filter(isAsked).map(queueTrial))
  const stopped = isAsked('sigterm') ? await Promise.all(STOPPED.map(stopTrial)) : []
  // One after the other, because the workers of a queue may poll so fast that they slow down all links.
  return [
    ...(await playAll(trials, REDIS)),
    ...(await playAll(queues, REDIS)),
    ...(await playAll(stopped, REDIS)),
  ]
}

const playOnPostgres = async (isAsked: IsAsked): Promise<readonly boolean[]> => {
  const trials: Trial[] = []
  for (const [name, finding] of Object.entries(postgresFindings)) {
    if (!isAsked(name) && !isAsked('postgres')) continue
    const copy = repairedCopy(PACKAGE_FOLDER, planNamed(name).algorithm, finding)
    process.once('exit', () => rmSync(dirname(copy), { recursive: true, force: true }))
    trials.push(await findingTrial(name, finding), await findingTrial(name, finding, copy))
  }
  return playAll(trials, POSTGRES)
}

const main = async (names: readonly string[]): Promise<number> => {
  if (names.includes('--help')) {
    console.log(USAGE)
    return 0
  }
  const isAsked: IsAsked = (name) => names.length === 0 || names.includes(name)
  const failures: boolean[] = []
  for (const [title, { needs }, play] of [
    ['Redis', REDIS, playOnRedis],
    ['PostgreSQL', POSTGRES, playOnPostgres],
    ['Redis with PostgreSQL', { needs: { ...REDIS.needs, ...POSTGRES.needs } }, playOperations],
  ] as const) {
    const installation = howToInstall(needs)
    if (installation === undefined) failures.push(...(await play(isAsked)))
    else
      console.log(
        `not tested: real processes on ${title}; to install what is missing: ${installation}`,
      )
  }
  const failed = failures.filter(Boolean).length
  console.log(`real processes: ${failures.length - failed} as simulated, ${failed} not`)
  return failed === 0 ? 0 : 1
}

process.exit(await main(process.argv.slice(2)))
