/** Defects of rising depth, none of which has a scene of its own. */

import { describe, expect, it } from 'vitest'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import type { AnyLock } from '#algorithms'
import { worseHere } from '../../runs/commands/diff/diff-here.ts'
import { Runner } from '../../runs/engine/runner/runner.ts'
import { examine } from '../../runs/explain/examine/examine.ts'
import { keysOf } from '../../runs/explain/examine/examined.ts'
import { lockNamed, namesOf, unwrapped } from '../answers/answer-of.ts'
import { fixedAnswerOf } from '../answers/fixed-answer.ts'
import { faultyLocksIn, twinOf } from './twins.ts'

/** The rule of each defect, and what its screen shows. */
const TRUTHS: Readonly<Record<string, readonly [rule: string, shows: RegExp]>> = {
  'error-count': ['hold-lasts', /go on after a renewal that failed/],
  'handle-map': ['release-frees', /No fault is needed.* in one `data` event/],
  'late-throw': ['calls-return', /ends the process of client-1: .*TypeError/],
  'lost-callback': ['calls-return', /the release of client-1 never returns/],
  'missed-delete': ['recovers', /No fault is needed.* WATCH/],
  'no-finally': ['release-frees', /in `finally`/],
  'no-rollback': ['release-frees', /roll back if the work throws/],
  'paged-queue': ['one-holder', /KEYS/],
  'release-fallback': ['hands-off', /client-2 took the lock between GET .* GET lock .* DEL lock/],
  'retry-no-heartbeat': ['hold-lasts', /MISCONF.* renew the lease in every hold/],
  'revived-holder': ['hands-off', /before its lease (?:of .* )?is over/],
  'same-value': ['hold-lasts', /gives the lock back/],
  'stale-gate': ['hands-off', /DEL lock \(line \d+\) → 1/],
  'takeover-no-heartbeat': ['hold-lasts', /renew the lease in every hold/],
  'ticket-gap': ['one-holder', /^(?!.*fix:).*INCR/],
  timeouts: ['hold-lasts', /ends 90 s into its work.* idle_session_timeout=0/],
  'transaction-deadline': ['hold-lasts', /ends 1,800 s into its work.* transaction_timeout/],
}

const NEED_NO_FAULT = [
  'handle-map',
  'missed-delete',
  'no-finally',
  'no-rollback',
  'takeover-no-heartbeat',
  'timeouts',
  'transaction-deadline',
]

const ladder = (name: string) => lockNamed(`../../examination/ladder/${name}`)

describe.each(faultyLocksIn('ladder'))('%s', (name, path) => {
  const [rule = '', shows = /$^/] = TRUTHS[name] ?? []

  it('is found at the usual effort, and without faults if it needs none', async () => {
    const request = {
      seed: 0,
      runs: 1,
      effort: 1,
      until: 'defect',
      ...(NEED_NO_FAULT.includes(name) && { faults: [] }),
    } as const
    const { defects, screen, result } = fixedAnswerOf(await lockNamed(path), request, {})
    expect([result.runs, defects[0]?.ending.rule]).toEqual([0, rule])
    expect(unwrapped(screen)).toMatch(shows)
  })

  it('has a twin that is not accused', async () => {
    const shared = name === 'handle-map' ? ['hands-off, release, one process'] : []
    expect(keysOf(examine(new Runner(await lockNamed(twinOf(path))), {}))).toEqual(shared)
  })
})

describe('the first level alone', () => {
  const answerOn = async (name: string) =>
    fixedAnswerOf(await ladder(name), { seed: 0, runs: 1 }, { repairedLimits: 0 })

  it('has the limits of a lock that aborts its work at the first error', async () => {
    const { limits } = await answerOn('abort-on-error.sim.mjs')
    expect(namesOf(limits)).toEqual(['late', 'forgets', 'failover', 'clock'])
  })

  it('quotes a pooler that refuses a parameter', async () => {
    const { limits } = await answerOn('timeouts.sim.mjs#startup')
    expect(limits.at(-1)?.repair.text).toContain(
      '"unsupported startup parameter: statement_timeout"',
    )
  })

  it.each([{}, { faults: ['clock'] } as const])(
    'has the clock jump of Redlock with %j',
    (options) => {
      const { limits } = examine(new Runner(algorithmNamed('redlock')), { ...options, effort: 0 })
      const { plan } = limits.find(({ ending }) => ending === 'clock') ?? {}
      expect(plan?.faults.filter(({ kind }) => kind === 'clock')).toMatchObject([
        { node: 'redis-3' },
      ])
    },
  )

  it('has a draw of the votes, even without faults', () => {
    const { defects } = examine(new Runner(algorithmNamed('node-redlock')), {
      faults: [],
      effort: 0,
    })
    expect(defects).toMatchObject([{ ending: 'nobody-gets-it', plan: { servers: 4 } }])
  })

  it('tells Redlock from a version with one value for all its attempts', () => {
    const before = algorithmNamed('redlock') as AnyLock
    const after: AnyLock = {
      ...before,
      acquire(me, parameters) {
        const value = me.token()
        return before.acquire({ ...me, token: () => value }, parameters)
      },
    }
    const { found } = worseHere({ before, after }, { seed: 0, runs: 1, effort: 0 })
    expect(found).toMatchObject([{ failing: 'after', ending: { name: 'without-lock' } }])
  })
})
