/** `locksim/vitest`: a held guarantee passes, a violated one fails with its run, an untested one is an error either way. */

import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import {
  defineAlgorithm,
  defineChecker,
  lockCheckers,
  parsePlan,
  planScenario,
  run,
  scenarioNamed,
} from 'locksim'
import type { GuaranteeName, RunResult } from 'locksim'
import { afterAll, describe, expect, it, vi } from 'vitest'
import 'locksim/vitest'
import type { HoldOptions } from 'locksim/vitest'
import { program } from '../../bin/program.ts'
import { onAPage } from '../support/helpers/on-a-page.ts'
import { myLock } from '../examples/my-lock.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'

/** The message of a failed expectation. */
const said = (expectation: () => void): string => {
  try {
    expectation()
  } catch (error) {
    return (error as Error).message
  }
  throw new Error('it passed')
}

/** The message without line breaks. */
const unwrapped = (message: string): string => message.replaceAll(/\s+/g, ' ')

const repeatOf = (message: string): string => message.split('\n').at(-1) ?? ''

const gcPause = (lock: string, options = {}): RunResult => {
  const plan = planScenario(scenarioNamed('gc-pause'), algorithmNamed(lock), 42, options)
  if ('skip' in plan) throw new Error(plan.skip)
  return run(plan)
}

const RUNS = 60

describe('toHold', () => {
  it('passes for a guarantee that the lock holds', () => {
    expect(myLock).toHold('ownership', { under: ['pause'], runs: RUNS })
    expect(algorithmNamed('two-phase-commit')).toHold('agreement', { under: ['crash'], runs: RUNS })
  })

  const fail = () => said(() => expect(myLock).toHold('exclusion/effect', { under: ['pause'] }))
  let known = ''
  const broken = () => (known ||= fail())

  it('fails with a counterexample, the events that explain it, and the faults that it takes', () => {
    const message = broken()
    expect(unwrapped(message)).toMatch(
      /^✗ my-lock violates mutual exclusion: client-1 was paused .* in \d+ of 500 random runs, first in run \d+, under pause, from seed 0 steps: /,
    )
    expect(message).toMatch(/^ *[\d,.]+ m?s ▶ client-1 is paused for /m)
    expect(message).toMatch(/^ *[\d,.]+ m?s ✗ client-\d writes /m)
  })

  it('has no line longer than 80 columns, except for the command, and no colours', () => {
    const lines = `Error: ${broken()}`.split('\n')
    expect(lines.slice(0, -1).filter((line) => line.length > 80)).toEqual([])
    expect(broken()).not.toContain('\u001B')
  })

  it('ends with the command that repeats it, with the path of the lock’s file', () => {
    const message = broken()
    expect(repeatOf(message)).toMatch(
      /^show: +npx locksim run \.\/test\/examples\/my-lock\.ts --plan '\{.*\}' --guarantee exclusion\/effect$/,
    )
    const [, plan = ''] = /--plan '(.*)'/.exec(message) ?? []
    const { verdicts } = run(parsePlan(JSON.parse(plan)), { algorithm: myLock })
    expect(verdicts.find(({ guarantee }) => guarantee === 'exclusion/effect')?.verdict).toBe(
      'violated',
    )
  })

  it('gives the same message every time', () => {
    expect(fail()).toBe(broken())
  })

  it('names a built-in lock, with a command that works', async () => {
    const message = said(() => expect(algorithmNamed('redis-set-px')).toHold('exclusion/effect'))
    const [, plan = ''] =
      /^show: +npx locksim run redis-set-px --plan '(.*)'/.exec(repeatOf(message)) ?? []
    const { code, out } = await onAPage((io) =>
      program(['run', 'redis-set-px', '--plan', plan], io),
    )
    expect(out).toContain('✗ redis-set-px violates mutual exclusion')
    expect(code).toBe(1)
  })

  it('gives a line of code for a lock that no command can load', () => {
    const here = defineAlgorithm({ ...myLock, name: 'defined-in-a-test' })
    const message = said(() => expect(here).toHold('exclusion/effect', { under: ['pause'] }))
    expect(repeatOf(message)).toMatch(/^show: +run\(parsePlan\(\{.*\}\), \{ algorithm \}\)$/)
  })

  it('takes the names of faults, fault classes and scenarios alike', () => {
    const messages = (['pause', 'client-pause', 'gc-pause'] as const).map((name) =>
      said(() => expect(myLock).toHold('exclusion/effect', { under: [name], runs: RUNS })),
    )
    expect(new Set(messages).size).toBe(1)
  })

  it('takes what is asked into account', () => {
    const options = { under: ['pause'] as const, runs: 300 }
    const fenced = algorithmNamed('redlock')
    const parameters = { tokenCounter: true }
    expect(fenced).not.toHold('exclusion/effect', { ...options, parameters, fencing: 'off' })
    expect(fenced).toHold('exclusion/effect', { ...options, parameters, fencing: 'all' })
    const other = said(() => expect(myLock).toHold('exclusion/effect', { ...options, seed: 9_000 }))
    expect(unwrapped(other)).toContain('from seed 9000')
  })

  it('gives due times to a lock that is no scheduler', () => {
    const options = { under: [], runs: RUNS, due: { everyMs: 60_000 } }
    const message = said(() => expect(myLock).toHold('once', options))
    expect(unwrapped(message)).toContain('both did the work that was due')
    expect(repeatOf(message)).toContain('"due":{"everyMs":60000}')
    expect(algorithmNamed('redbeat')).toHold('once', options)
    expect(myLock).not.toBeNoWorseThan(algorithmNamed('redbeat'), options)
  })

  it('passes behind not only for a guarantee that was violated', () => {
    expect(myLock).not.toHold('exclusion/effect', { under: ['pause'] })
    const message = said(() =>
      expect(myLock).not.toHold('ownership', { under: ['pause'], runs: RUNS }),
    )
    expect(unwrapped(message)).toMatch(
      /^my-lock was expected to violate ownership, but held it in \d+ of 60 runs under pause, from seed 0\. /,
    )
    expect(message).toMatch(/Faults that took effect: pause \d+ of \d+\./)
    expect(message).toContain('evidence, not proof')
  })

  /** The messages with and without `not`. */
  const eitherWay = (lock: unknown, guarantee: GuaranteeName, options: HoldOptions) => [
    said(() => expect(lock).toHold(guarantee, options)),
    said(() => expect(lock).not.toHold(guarantee, options)),
  ]

  it('fails either way where the guarantee is untested', () => {
    for (const message of eitherWay(myLock, 'availability', { under: [], runs: 5 })) {
      const text = unwrapped(message)
      expect(text).toMatch(/^availability of my-lock is untested in 5 runs under no faults/)
      expect(text).toContain('The checker says: no server was faulty.')
      expect(text).toContain('other faults (under: […])')
    }
    for (const message of eitherWay(myLock, 'fencing', { runs: 5 })) {
      expect(unwrapped(message)).toContain('The lock does not offer this guarantee')
    }
    for (const message of eitherWay(algorithmNamed('dynamodb-lease'), 'ownership', {
      under: ['failover'],
    })) {
      expect(unwrapped(message)).toContain('is untested')
      expect(unwrapped(message)).toContain('Never took effect: failover.')
    }
  })

  it('throws with and without `not` if the lock’s own code fails, and names the seed', () => {
    const careless = defineAlgorithm({
      ...myLock,
      name: 'careless',
      *acquire() {
        throw new TypeError('no such key')
      },
    })
    for (const message of eitherWay(careless, 'exclusion/effect', {})) {
      expect(message).toMatch(/^careless failed in run 1, with seed \d+:/)
      expect(message).toContain('no such key')
      expect(repeatOf(message)).toMatch(/^again: /)
    }
  })

  it('says nothing that GitHub Actions would execute in the log of a workflow', () => {
    const printing = defineAlgorithm({
      ...myLock,
      name: 'printing',
      *acquire() {
        throw new TypeError('no such key\n::error::x')
      },
    })
    const message = () => said(() => expect(printing).toHold('exclusion/effect', { runs: 1 }))
    vi.stubEnv('GITHUB_ACTIONS', '')
    expect(message()).toContain('\n::error::x')
    vi.stubEnv('GITHUB_ACTIONS', 'true')
    expect(message()).toContain('\n: :error::x')
    vi.unstubAllEnvs()
  })

  it('says what it expected if it is used wrongly', () => {
    const any = (value: unknown): never => value as never
    const cases: [() => void, string][] = [
      [() => expect(myLock).toHold(any('exclusion/efect')), '(did you mean exclusion/effect?)'],
      [
        () => expect(myLock).toHold(any('agreement')),
        'expected one of mutual-exclusion, liveness, exclusion/service',
      ],
      [() => expect(myLock).toHold('fencing', { under: any(['pauze']) }), '(did you mean pause?)'],
      [() => expect(myLock).toHold('fencing', any({ run: 5 })), '(did you mean runs?)'],
      [() => expect(myLock).toHold('fencing', { runs: 0 }), 'runs: found 0, expected an integer'],
      [
        () => expect(myLock).toHold('fencing', { parameters: { ttl: 5 } }),
        'has no parameter "ttl"',
      ],
      [
        () => expect(myLock).toHold('exclusion/effect', { fencing: 'writes' }),
        'my-lock gives no fencing tokens, so the store would reject every write; end acquire with `return { token }`',
      ],
      [
        () => expect(myLock).not.toHold('exclusion/effect', { fencing: 'all' }),
        'my-lock gives no fencing tokens',
      ],
      [
        () => expect('redlock').toHold('fencing'),
        'found a string, expected the result of defineAlgorithm',
      ],
      [() => expect({}).toHold('fencing'), 'found another object'],
      [() => expect(gcPause('redlock')).toHold('fencing'), 'use toHaveHeld'],
      [() => expect(myLock).toHaveHeld('fencing'), 'for a lock, use toHold'],
    ]
    for (const [expectation, words] of cases) expect(said(expectation)).toContain(words)
  })
})

describe('toBeNoWorseThan', () => {
  /** Deletes the key of another client if its own lease has expired. */
  const careless = defineAlgorithm({
    ...myLock,
    name: 'my-lock',
    *release(me) {
      yield* me.services.redis.primary.del(me.lock)
      return 'ok'
    },
  })
  const options = { runs: RUNS }

  it('passes if no guarantee got worse, and fails behind not', () => {
    expect(myLock).toBeNoWorseThan(careless, options)
    const message = said(() => expect(myLock).not.toBeNoWorseThan(myLock, options))
    expect(unwrapped(message)).toMatch(
      /^my-lock was expected to be worse than the old version, but is not in 60 runs\. That is evidence/,
    )
  })

  it('fails with the smallest run that only the new version fails', () => {
    expect(careless).not.toBeNoWorseThan(myLock, options)
    const message = said(() => expect(careless).toBeNoWorseThan(myLock, options))
    expect(unwrapped(message)).toMatch(
      /^✗ my-lock violates ownership: .* in a systematic run, and with the old version in none /,
    )
    expect(message).toMatch(/ ✗ /)
    expect(repeatOf(message)).toMatch(/^show: +run\(parsePlan\(\{.*\}\), \{ algorithm \}\)$/)
  })

  it('throws with and without `not` if the runs do not tell', () => {
    const broken = defineAlgorithm({
      ...myLock,
      name: 'broken',
      *acquire() {
        throw new TypeError('no such key')
      },
    })
    const unavailable = defineAlgorithm({
      ...myLock,
      name: 'unavailable',
      *acquire() {
        return undefined
      },
    })
    for (const [lock, old, words] of [
      [broken, myLock, /^broken failed in run 1, with seed \d+:\n.* threw TypeError: no such key/],
      [unavailable, unavailable, /^60 runs of unavailable and its old version are inconclusive:\n/],
    ] as const) {
      expect(said(() => expect(lock).toBeNoWorseThan(old, options))).toMatch(words)
      expect(said(() => expect(lock).not.toBeNoWorseThan(old, options))).toMatch(words)
    }
    expect(unavailable).not.toBeNoWorseThan(myLock, options)
  })

  it('says what it expected if it is used wrongly', () => {
    const any = (value: unknown): never => value as never
    expect(said(() => expect(myLock).toBeNoWorseThan(any('main')))).toMatch(
      /^toBeNoWorseThan expects a lock: found a string/,
    )
    expect(said(() => expect(myLock).toBeNoWorseThan(myLock, any({ run: 5 })))).toContain(
      '(did you mean runs?)',
    )
  })
})

describe('toHaveHeld', () => {
  it('passes where the guarantee held, and behind not where it was violated', () => {
    expect(gcPause('redlock')).toHaveHeld('exclusion/validity')
    expect(gcPause('redlock')).not.toHaveHeld('exclusion/effect')
  })

  it('fails with the events of the run', () => {
    const message = said(() => expect(gcPause('redlock')).toHaveHeld('exclusion/effect'))
    expect(message).toMatch(
      /^✗ redlock violates mutual exclusion: [^]*\n {2}redlock violated exclusion\/effect in this run: 4 operations of 2 holds/,
    )
    expect(message).toContain('▶ client-1 is paused')
    expect(
      message
        .split('\n')
        .slice(0, -1)
        .filter((line) => line.length > 80),
    ).toEqual([])
    expect(repeatOf(message)).toMatch(/^show: +npx locksim run redlock --plan '/)
  })

  it('fails with `not` if the guarantee held', () => {
    const message = said(() => expect(gcPause('redlock')).not.toHaveHeld('exclusion/validity'))
    expect(message).toMatch(/^redlock held exclusion\/validity in this run: 2 holds by 2 clients/)
  })

  it('throws with and without `not` if the run did not test the guarantee', () => {
    const alone = run(parsePlan({ format: 'locksim-plan/1', algorithm: 'redlock', clients: 1 }))
    for (const message of [
      said(() => expect(alone).toHaveHeld('exclusion/effect')),
      said(() => expect(alone).not.toHaveHeld('exclusion/effect')),
    ]) {
      expect(message).toContain('is untested')
    }
    expect(said(() => expect(alone).toHaveHeld('fencing'))).toContain('does not offer fencing')
    expect(said(() => expect(alone).not.toHaveHeld('fencing'))).toContain('does not offer fencing')
  })

  it('accepts the guarantee of a user’s checker', () => {
    const punctual = defineChecker({
      guarantee: 'punctual',
      kind: 'safety',
      summary: 'nobody gets the lock after 10 s',
      source: 'this test',
      sees: ['granted'],
      start() {
        let late = 0
        return {
          see: ({ atMs }) => void (late += atMs > 10_000 ? 1 : 0),
          end: () => ({
            verdict: late === 0 ? 'held' : 'violated',
            evidence: `${late} late`,
            measures: { late },
          }),
        }
      },
    })
    const { plan } = gcPause('redlock')
    const result = run(plan, { checkers: [...lockCheckers, punctual] })
    expect(result).not.toHaveHeld('punctual')
    expect(result.verdicts).toHaveLength(lockCheckers.length + 1)
    expect(said(() => expect(result).toHaveHeld('punctual'))).toContain('redlock violated punctual')
    expect(said(() => expect(result).toHaveHeld('punctal'))).toContain('(did you mean punctual?)')
  })
})

describe('LOCKSIM_HTML', () => {
  const folder = mkdtempSync(join(tmpdir(), 'locksim-matchers-'))
  afterAll(() => {
    vi.unstubAllEnvs()
    rmSync(folder, { recursive: true, force: true })
  })

  it('names a folder for the pages of failed expectations', () => {
    vi.stubEnv('LOCKSIM_HTML', folder)
    const messages = [
      said(() => expect(myLock).toHold('exclusion/effect', { under: ['pause'] })),
      said(() => expect(gcPause('redlock')).toHaveHeld('exclusion/effect')),
    ]
    const pages = messages.map((message) => /^html: +(.*)$/m.exec(message)?.[1] ?? '')
    expect(pages.map((path) => basename(path).replace(/[0-9a-f]{8}/, '<hash>'))).toEqual([
      'my-lock.exclusion-effect.<hash>.html',
      'redlock.exclusion-effect.<hash>.html',
    ])
    for (const path of pages) expect(readFileSync(path, 'utf8')).toContain('<!doctype html>')
  })

  it('does not hide the failure if the page cannot be written', () => {
    vi.stubEnv('LOCKSIM_HTML', '/dev/null')
    const message = said(() => expect(gcPause('redlock')).toHaveHeld('exclusion/effect'))
    expect(message).toMatch(/^✗ redlock violates mutual exclusion/)
    expect(message).toMatch(/html: +cannot write/)
  })
})
