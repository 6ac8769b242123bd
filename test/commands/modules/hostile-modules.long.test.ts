/** Modules that throw, hang, use all memory or end their thread are reported with name and seed, and do not affect other locks. */

import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { makeFolder, moduleOf, outside } from '../../support/helpers/planted.ts'
import type { Plant } from '../../support/helpers/planted.ts'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import type { PlansResult, PlansTask } from '../../../runs/user-code/threads/plans-task.ts'
import type { TaskEnd } from '../../../runs/user-code/threads/pool.ts'
import { hurryWatch, setShortcuts } from '../../support/runner/shortcuts/shortcuts.ts'

/** The code of the module, and the expected message. */
interface Row extends Plant {
  readonly what: string
  readonly says: string
}

const AT_CLIENT = 'hostile, seed 7: hostile, on client-1 at '
const CODE = 'hostile, seed 7: its code '

/** Only modules that hang have a short timeout, because a busy machine may take long to load the others. */
const limitsFor = (says: string) => ({
  stallMs: says.includes('within 3 s') ? 3_000 : 30_000,
  heapMb: says.includes('96 MiB') ? 96 : 512,
})

const STEPS: readonly Row[] = [
  { what: 'throws', says: 'threw Error: boom', acquire: "throw new Error('boom')" },
  { what: 'throws a word', says: 'threw boom', acquire: "throw 'boom'" },
  { what: 'throws nothing', says: 'threw undefined', acquire: 'throw undefined' },
  {
    what: 'throws an object without a prototype',
    says: 'threw ',
    acquire: 'throw Object.create(null)',
  },
  { what: 'forgets a yield*', says: 'built the effect clock()', acquire: 'clock()' },
  { what: 'yields a promise', says: 'yielded a promise', acquire: 'yield Promise.resolve(1)' },
  { what: 'yields a number', says: 'yielded 5', acquire: 'yield 5' },
  {
    what: 'calls itself without end',
    says: 'threw RangeError',
    acquire: 'const f = () => f() + 1; f()',
  },
  { what: 'ends the process', says: 'called process.exit()', acquire: 'process.exit(0)' },
  {
    what: 'takes all steps of an instant',
    says: 'without virtual time moving on',
    acquire: 'for (;;) yield* clock()',
  },
  {
    what: 'sleeps for 0 ms without end',
    says: 'without virtual time moving on',
    acquire: 'for (;;) yield* sleep(0)',
  },
  { what: 'returns no grant', says: 'acquire returned true', acquire: 'return true' },
]

const SERVERS: readonly Row[] = [
  {
    what: 'throws in holders',
    says: 'its holders() threw Error: boom',
    holders: "throw new Error('boom')",
  },
  {
    what: 'changes what holders sees',
    says: "changes the servers' data (up = …)",
    holders: 'redis[0].up = false',
  },
  {
    what: 'changes an owner in holders',
    says: "changes the servers' data (client = …)",
    holders: "const found = redis[0].data.granted(lock); if (found) found.origin.client = 'me'",
  },
  {
    what: 'sorts the servers in holders',
    says: "changes the servers' data (.sort())",
    holders: 'redis.sort()',
  },
]

const LOST: readonly Row[] = [
  {
    what: 'loops in one step',
    says: 'did not end one of its steps within 3 s',
    acquire: 'for (;;);',
  },
  {
    what: 'loops in holders',
    says: 'did not end one of its steps within 3 s',
    holders: 'for (;;);',
  },
  {
    what: 'loops in release',
    says: 'did not end one of its steps within 3 s',
    release: 'for (;;);',
  },
  {
    what: 'takes memory without end in one step, as objects',
    says: 'took more than 96 MiB',
    acquire: 'const all_ = []; for (;;) all_.push({ a: 1 })',
  },
  {
    what: 'takes memory without end in one step, as one array',
    says: 'took more than 96 MiB',
    acquire: 'const all_ = []; for (;;) all_.push(1)',
  },
  {
    what: 'takes memory without end in one step, as buffers',
    says: 'took more than 96 MiB',
    acquire: 'const all_ = []; for (;;) all_.push(new Uint8Array(1e6).fill(1))',
  },
  {
    what: 'takes memory without end over virtual time',
    says: 'took more than 96 MiB',
    top: 'const all_ = []',
    acquire:
      'for (;;) { yield* sleep(1); all_.push(Array.from({ length: 1e3 }, (_, i) => ({ i }))) }',
  },
  {
    what: 'ends its thread by a way that it has kept',
    says: 'called process.exit(3) or ended its thread',
    top: 'const bye = process.reallyExit',
    acquire: 'bye.call(process, 3)',
  },
]

const LOADING: readonly Row[] = [
  {
    what: 'throws when it is loaded',
    says: 'error while loading: boom',
    top: "throw new Error('boom')",
  },
  { what: 'is no module', says: 'Unexpected token', top: 'const = 5' },
  {
    what: 'imports what is not there',
    says: 'cannot find "no-such-package-here", which it imports',
    top: "import 'no-such-package-here'",
  },
  {
    what: 'hangs when it is loaded',
    says: 'its module did not finish loading within 3 s',
    top: 'for (;;);',
  },
  {
    what: 'waits for ever when it is loaded',
    says: 'its module did not finish loading within 3 s',
    top: 'await new Promise(() => {})',
  },
  {
    what: 'ends its thread when it is loaded',
    says: 'its module called process.exit(4)',
    top: 'process.exit(4)',
  },
]

const ROWS = [LOST, LOADING, STEPS, SERVERS].flat()

const planOf = (algorithm: string, seed: number) =>
  parsePlan({ format: 'locksim-plan/1', algorithm, seed, rounds: 2 })

describe('a module that', () => {
  const folder = makeFolder()
  const write = (name: string, plant: Plant): string => folder.write(name, moduleOf(name, plant))
  let said: readonly (string | null)[]
  beforeAll(() => {
    // A module that hangs while it is loaded still takes its real time.
    setShortcuts({ clockRate: 3 })
    const asked = ROWS.map(({ what, ...plant }) => ({
      reference: folder.write(what.replaceAll(/\W/g, '-'), moduleOf('hostile', plant)),
      plan: planOf('hostile', 7),
      limits: limitsFor(plant.says),
    }))
    said = outside(
      'dry-run',
      `(async () => {
        const said = []
        for (const { reference, plan, limits } of asked) {
          // The remaining rows leave their thread alive, so they share one.
          if (said.length === ${LOST.length + LOADING.length}) await guard.dryRunLoading([], limits)
          said.push((await guard.dryRun(reference, plan, limits))?.message ?? null)
        }
        return said
      })()`,
      asked,
    ) as readonly (string | null)[]
    setShortcuts({})
  })
  afterAll(() => folder.clear())

  const wordsOn = (what: string): string | null | undefined =>
    said[ROWS.findIndex((row) => row.what === what)]

  it.each(STEPS)('$what is reported with the client and the time', ({ what, says }) => {
    expect(wordsOn(what)).toContain(AT_CLIENT)
    expect(wordsOn(what)).toContain(says)
  })

  it.each(SERVERS)('$what is reported with the server and the time', ({ what, says }) => {
    expect(wordsOn(what)).toContain('hostile, seed 7: hostile, on redis at ')
    expect(wordsOn(what)).toContain(says)
  })

  it.each(LOST)('$what loses its thread and is reported', ({ what, says }) => {
    expect(wordsOn(what)).toContain(`${CODE}${says}`)
  })

  it.each(LOADING)('$what is reported with its path', ({ what, says }) => {
    expect(wordsOn(what)).toContain(`${what.replaceAll(/\W/g, '-')}.mjs`)
    expect(wordsOn(what)).toContain(says)
  })

  it('has no mistake is not reported', () => {
    const dryRunIfUntrusted = outside(
      'dry-run',
      'guard.dryRun(asked.reference, asked.plan).then((error) => error?.message ?? null)',
      { reference: write('honest', {}), plan: planOf('honest', 7) },
    )
    expect(dryRunIfUntrusted).toBeNull()
  })

  it('hangs only without the fault of a plan is reported before the report runs that', () => {
    hurryWatch(3)
    const release = `if (me.name === 'client-1' && (yield* clock()) < 9_000) for (;;);`
    const reference = write('hangs-without-fault', { release })
    const predicate = folder.write(
      'two-grants',
      'export default ({ tally }) => tally.grants >= 2\n',
    )
    const plan = parsePlan({
      format: 'locksim-plan/1',
      algorithm: 'hangs-without-fault',
      faults: [
        {
          kind: 'pause',
          node: 'client-1',
          at: { node: 'client-1', event: 'read-returned' },
          forMs: 15_000,
        },
      ],
    })
    const [guarantee, setup] = ['exclusion/effect', { lock: { claims: [] } }]
    const ended = outside(
      'dry-run',
      `(async () => [
        (await guard.dryRun(asked.reference, asked.plan))?.message ?? null,
        { lockError: (await guard.runSimilarInThread(asked.reference, asked.answer, asked.limits)).lockError?.message },
        { lockError: (await guard.runSimilarInThread(asked.reference, asked.closest, asked.limits)).lockError?.message },
        { lockError: (await guard.runSimilarInThread(asked.reference, asked.smallest, asked.limits)).lockError?.message },
        { lockError: (await guard.runSimilarInThread(asked.reference, asked.byPredicate, asked.limits)).lockError?.message },
      ])()`,
      {
        reference,
        plan,
        answer: [
          'answer',
          { plan, setup, verdicts: [{ guarantee, verdict: 'violated' }], landed: [0] },
          {},
        ],
        closest: ['closest', plan, guarantee],
        smallest: ['smallest', plan, { guarantee }, {}],
        byPredicate: ['smallest', plan, { predicate }, {}],
        limits: { stallMs: 3_000 },
      },
    )
    const lockError = 'did not end one of its steps within 3 s'
    expect(ended).toEqual([null, { lockError }, { lockError }, { lockError }, { lockError }])
  })

  it('is lost does not affect other locks, and the process ends normally', () => {
    hurryWatch()
    const honest = write('honest', {})
    const tasks: readonly PlansTask[] = LOST.filter(
      ({ what }) => !what.includes('loops in r'),
    ).flatMap((plant, index) => [
      {
        reference: folder.write(`lost-${index}`, moduleOf('hostile', plant)),
        plans: [planOf('hostile', 1), planOf('hostile', 2)],
        traced: [],
      },
      { reference: honest, plans: [3, 4, 5].map((seed) => planOf('honest', seed)), traced: [] },
    ])
    const ended = outside(
      'pool',
      `(async () => {
        const pool = guard.openPool({ ...asked.options, filename: new URL(asked.options.filename) })
        const ended = await Promise.all(asked.tasks.map((task) => pool.run(task)))
        await pool.close()
        return ended
      })()`,
      {
        tasks,
        options: {
          // The values of a normal campaign: a correct module may be slow to load beside these.
          stallMs: 10_000,
          heapMb: 96,
          workers: 2,
          name: 'runPlans',
          filename: pathToFileURL(resolve('dist/bundle/plans-task.cjs')).href,
        },
      },
    ) as readonly TaskEnd<PlansResult>[]
    const hostile = ended.filter((_one, index) => index % 2 === 0)
    const others = ended.filter((_one, index) => index % 2 === 1)
    expect(hostile.map((one) => 'lockError' in one && one.lockError.beat)).toEqual(
      hostile.map(() => 0),
    )
    expect(others.flatMap((one) => ('lockError' in one ? [one.lockError] : []))).toEqual([])
    const hashes = others.map((one) =>
      'answer' in one ? one.answer.runs.map(({ hash }) => hash) : [],
    )
    expect(new Set(hashes.map((one) => one.join(' '))).size).toBe(1)
    expect(hashes[0]).toHaveLength(3)
  })
})
