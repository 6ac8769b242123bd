/** Failures of the applications in `test/answers/operations/apps` on real servers, with steps that wait for requests and never for a time. */

import { once } from 'node:events'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { PACKAGE_FOLDER } from '../../../runs/files/version.ts'
import { startPostgres } from '../conformance/sql/postgres.ts'
import { watch } from '../../support/runner/watchdog.ts'
import { OperationRun } from './operation-run.ts'

interface Expected {
  /** For each job `ok`, or what it throws. */
  readonly jobs: readonly string[]
  readonly invariant: RegExp
}

interface Failure {
  readonly application: string
  readonly fault: string
  /** By export. All get the same fault. */
  readonly versions: Readonly<Record<string, Expected>>
  play(run: OperationRun): Promise<unknown>
}

const HELD = /^held$/
const WRITE = /UPDATE account SET balance/
const LOST_UPDATE: Expected = { jobs: ['ok', 'ok'], invariant: /2 paid out, 1 booked/ }
const FENCED: Expected = { jobs: ['Error: old token', 'ok'], invariant: HELD }

// A job asks for the lock for at least 6 s, so it outlasts the lease of 5 s of an earlier one.
const FAILURES: readonly Failure[] = [
  {
    application: 'balance',
    fault: "a write arrives after the next holder's",
    versions: { faulty: LOST_UPDATE, repaired: FENCED },
    async play(run) {
      const finishFirst = await run.jobHeldAt(WRITE)
      await run.job()
      await finishFirst()
    },
  },
  {
    application: 'balance',
    fault: "a write arrives between the next holder's read and write",
    versions: { half: LOST_UPDATE, repaired: FENCED },
    async play(run) {
      const finishFirst = await run.jobHeldAt(WRITE)
      const finishSecond = await run.jobHeldAt(WRITE)
      await finishFirst()
      await finishSecond()
    },
  },
  {
    application: 'transfer',
    fault: 'the reply to the transfer is lost',
    versions: {
      half: { jobs: ['ok'], invariant: /^AssertionError[^]*80,[^]*120/ },
      repaired: { jobs: ['ok'], invariant: HELD },
    },
    async play(run) {
      // `ioredis` repeats a transaction only if none of its replies has arrived.
      const held = run.redis.hold('reply', /^multi|decrby/i, { isLost: true })
      const moved = Promise.race(['exec', 'eval'].map((name) => once(run.executed, name)))
      await Promise.all([run.job(), moved.then(() => held).then((lose) => lose())])
    },
  },
  {
    application: 'late-commit',
    fault: 'a COMMIT arrives when the next job waits',
    versions: {
      faulty: { jobs: ['ok', 'ok'], invariant: /2 sold, 1 booked/ },
      repaired: { jobs: ['ok', 'ok'], invariant: HELD },
    },
    async play(run) {
      const finishFirst = await run.jobHeldAt(/COMMIT/)
      await Promise.all([run.job(), run.blocked().then(finishFirst)])
    },
  },
]

const playVersions = (
  { application, fault, versions, play }: Failure,
  postgresPort: number,
): readonly Promise<boolean>[] =>
  Object.entries(versions).map(async ([version, expected]) => {
    const file = join(PACKAGE_FOLDER, 'test/answers/operations/apps', `${application}.sim.mjs`)
    const run = await OperationRun.prepare({ file, version }, postgresPort)
    await play(run)
    const real = await run.judge()
    await run.end()
    const isRight =
      isDeepStrictEqual(real.jobs, expected.jobs) && expected.invariant.test(real.invariant)
    const title = `${application}#${version}, ${fault}: ${HELD.test(real.invariant) ? 'held' : 'violated'}`
    if (isRight) console.log(`✓ ${title}`)
    else console.log(`✗ ${title}`, { expected, real })
    return !isRight
  })

/** Plays them side by side, and returns for each version whether its result is unexpected. */
export const playOperations = async (
  isAsked: (name: string) => boolean,
): Promise<readonly boolean[]> => {
  const asked = FAILURES.filter(({ application }) => isAsked(application) || isAsked('operations'))
  if (asked.length === 0) return []
  watch('an operation with real processes that is not listed above')
  const postgres = await startPostgres()
  const results = await Promise.all(asked.flatMap((one) => playVersions(one, postgres.port)))
  await postgres.end()
  return results
}
