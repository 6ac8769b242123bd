/** Real code before and after a piece of advice: a module, edits of its text, and facts about its servers. */

import type { GuaranteeName } from '#checkers'
import type { FuzzRequest } from '../../../runs/commands/fuzz/fuzz-request.ts'
import type { Plan } from '../../../runs/engine/plan/plan.ts'
import type { SavedPlan } from '../saved-file.ts'

export type Edit = readonly [text: string | RegExp, replacement: string]

export interface Version extends Pick<FuzzRequest, 'service' | 'fencing'> {
  /** Its path from `test/`, with the name of an export if it has several locks. */
  readonly module: string
  readonly edits?: readonly Edit[]
}

/** A lock that gets a piece of advice, and one way to follow it. */
export interface AdviceCase {
  readonly before: Version
  /** A function copies settings out of the printed advice. */
  readonly after: Version | ((advice: string) => Version)
  /** The failing run. Without one, a campaign finds it, and it is saved. */
  readonly run?: { readonly guarantee: GuaranteeName; readonly plan: Omit<SavedPlan, 'format'> }
  /** What the advice changes outside of the module and its stated facts. */
  readonly replan?: (plan: Plan, advice: string) => Plan
}

/** At least one case for each name. */
export type CasesOf<Name extends string> = Readonly<
  Record<Name, readonly [AdviceCase, ...AdviceCase[]]>
>

export const edited = (version: Version, ...edits: readonly Edit[]): Version => ({
  ...version,
  edits: [...(version.edits ?? []), ...edits],
})

export const appended = (line: string): Edit => [/$/, `\n${line}`]

const inFolder =
  (folder: string) =>
  (name: string): Version => ({
    module: `${folder}/${name.replace(/(#|$)/, '.sim.mjs$1')}`,
  })

export const examined = inFolder('examination/locks')
export const known = inFolder('answers/locks')
export const own = inFolder('answers/advice/locks')

export const KEY = own('key')
export const SET = "redis.set(name, owner, 'PX', 10_000, 'NX')"
export const TIMER = 'setInterval(renew, 2_000)'
export const UNRENEWED = edited(KEY, [TIMER, 'undefined'])
export const FENCED_KEY = edited(
  KEY,
  [
    SET,
    `redis.eval("return redis.call('set', KEYS[1], ARGV[1], 'PX', 10000, 'NX') and redis.call('incr', KEYS[2])", 2, name, 'fence', owner)`,
  ],
  appended('export const token = (held) => held.got'),
)
export const UPSTASH = own('upstash')

export const ROW = inFolder('examples')('fenced-row')
export const TRANSACTION = own('transaction')
export const SESSION = own('session')
export const LOCK = "await client.query('SELECT pg_advisory_lock(1)')"

const inTransaction = (statement: string): Version =>
  edited(
    SESSION,
    [LOCK, `await client.query('BEGIN'); await client.query('${statement}')`],
    ['SELECT pg_advisory_unlock(1)', 'COMMIT'],
  )

export const XACT = inTransaction('SELECT pg_advisory_xact_lock(1)')
export const FOR_UPDATE = inTransaction('SELECT 1 FROM fences FOR UPDATE')

export const COUNT_UP = 'UPDATE fences SET token = token + 1 RETURNING token'

/** A lock of a session or transaction that gets its token from this statement. */
export const withToken = (version: Version, statement: string): Version => ({
  ...edited(
    version,
    ['return client', `client.token = (await client.query("${statement}")).rows[0].token; $&`],
    appended('export const token = (client) => Number(client.token)'),
  ),
  fencing: 'all',
})

export const withPoolOptions = (version: Version, options: string): Version =>
  edited(version, ["host: 'postgres'", `$&, ${options}`])

/** A lock whose sessions have every `name=value` in this text. */
export const withSettings = (version: Version, text: string): Version => {
  const flags = [...text.matchAll(/\w+=\w+/g)].map(([setting]) => `-c ${setting}`)
  return withPoolOptions(version, `options: '${flags.join(' ')}'`)
}

export const pooled = (version: Version): Version => ({
  ...version,
  service: { pooler: 'transaction' },
})

export const GRANTED = { node: 'client-1', event: 'granted', afterMs: 10 } as const

/** The second client asks during the work of the first. */
export const OVERLAP = { workMs: 2_000, startMs: [0, 1_000] }

export const twoAtOnce = (plan: Omit<SavedPlan, 'format'>) =>
  ({ guarantee: 'exclusion/effect', plan: { workload: OVERLAP, ...plan } }) as const

export const nobodyIn = (plan: Omit<SavedPlan, 'format'>) =>
  ({
    guarantee: 'deadlock-freedom',
    plan: { workload: { ...OVERLAP, retryMs: 2_000 }, ...plan },
  }) as const

export const restartOf = (node: string, losesDisk = false) =>
  twoAtOnce({ faults: [{ kind: 'crash', node, at: GRANTED, forMs: 200, losesDisk }] })

export const LONG_WORK = twoAtOnce({ workload: { workMs: 15_000, startMs: [0, 11_000] } })
