/** Runs a draft of the module without faults, and reports what its call did. */

import type { AnyLock } from '#algorithms'
import type { TraceEvent } from '#sim'
import { relativeReference } from '../../../files/module-path.ts'
import { InputError } from '../../../engine/plan/errors.ts'
import { STORE } from '../../../engine/plan/lock-setup.ts'
import type { PlaceCandidate } from '../../adapter/backends/backend.ts'
import { backends, theRealm } from '../../adapter/backends/index.ts'
import { calmFailure } from '../../adapter/calm-failure.ts'
import { runCalm } from '../../adapter/calm-run.ts'
import type { CalmWorkload } from '../../adapter/calm-run.ts'
import { inspectModule } from '../../adapter/module.ts'
import { refusing, unobservedLock } from '../../adapter/observe.ts'
import type { ModuleForm } from '../../adapter/real-lock.ts'
import type { RealGrant } from '../../adapter/running-module.ts'
import { isUpkeep } from '../../../engine/requests/message-rows.ts'
import { sqlReplyOf } from '../../../engine/requests/sql-text.ts'
import { sqlName } from '../job/schema.ts'
import { usedTables } from '../job/used-data.ts'

export interface TrialOptions extends CalmWorkload {
  /** Whether the second call in a process is observed, because the first one comes before the connection. */
  readonly skipsFirstLock?: boolean
  /** Whether errors keep their stacks. */
  readonly hasStacks?: boolean
  /** Called before each run. A run is repeated when it has found a new server. */
  readonly onRun?: () => void
}

export interface Trial {
  readonly events: readonly TraceEvent[]
  /** What the calls returned, or passed to the work. */
  readonly grants: readonly RealGrant[]
  /** What existed on the servers at the grant, the most likely lock first. */
  readonly held: readonly PlaceCandidate[]
  /** The requests until the release, as JSON. */
  readonly requests: readonly string[]
  /** The errors with which the servers answered. */
  readonly serverErrors: readonly string[]
  /** The table in which its last query found no row, if it holds nothing. */
  readonly lacksRow?: string | undefined
  /** Why there was no grant. */
  readonly failure?: InputError
}

/** Some locks refuse until they are connected. */
const REFUSALS_MAX = 3
const SERVER_ERROR =
  /"(?:severity":"ERROR","code":"\w+","text|why":"refused".*?"code)":("(?:\\.|[^"\\])*")/

export const serverErrorsIn = (events: readonly TraceEvent[]): readonly string[] =>
  events.flatMap((event) => {
    const [, text] =
      (event.kind === 'reply-sent' && SERVER_ERROR.exec(JSON.stringify(event.body))) || []
    return text === undefined || text.includes('NOSCRIPT') ? [] : (JSON.parse(text) as string)
  })

const lackingRowIn = (events: readonly TraceEvent[], schema: string): string | undefined => {
  for (const reply of events.filter((one) => one.kind === 'reply-sent').toReversed()) {
    const sent = events.find((one) => one.kind === 'request-sent' && one.message === reply.message)
    const [used] = sent?.kind === 'request-sent' ? usedTables({ requests: [{ sent }], schema }) : []
    if (used === undefined) continue
    const end = sqlReplyOf(reply).answers?.findLast((one) => one.type === 'complete')
    return /^(?:SELECT|UPDATE) 0$/.test(end?.tag ?? '') ? sqlName(used.table.id) : undefined
  }
  return undefined
}

const isHopeless = (events: readonly TraceEvent[]): boolean =>
  events.some(({ kind }) => kind === 'crashed') ||
  events.filter(({ kind }) => kind === 'denied').length >= REFUSALS_MAX

/** The form, with a client that also collects its grants by hold. */
const collecting = (form: ModuleForm, grants: Map<string, RealGrant>): ModuleForm => ({
  ...form,
  client(source, lock) {
    const plain = form.client(source, lock)
    return {
      ...plain,
      *acquire(...given: Parameters<AnyLock['acquire']>) {
        const grant = yield* (plain as AnyLock).acquire(...given)
        if (grant !== undefined) grants.set(given[0].origin().hold, grant as RealGrant)
        return grant
      },
    }
  },
})

const observeCall = (path: string, module: string, options: TrialOptions): Trial => {
  const { declared, form, functions, settings } = inspectModule(path, module)
  const byHold = new Map<string, RealGrant>()
  const exported = {
    name: 'lock',
    exportName: undefined,
    functions,
    settings,
    form: collecting(form, byHold),
  }
  const lock = {
    ...unobservedLock(module, declared, exported),
    freesLate: true,
    skipsFirstLock: options.skipsFirstLock === true,
  }
  const watch = () => {
    options.onRun?.()
    return Object.values(backends).map((backend) => backend.watch(lock, declared))
  }
  lock.realm.hasStacks = options.hasStacks === true
  const calm = runCalm(lock, watch, { until: isHopeless, ...options })
  const { events, watches, endpoints } = calm
  const grants = events.flatMap(
    (event) => (event.kind === 'granted' && byHold.get(event.hold)) || [],
  )
  const end = events.findIndex(({ kind }) => kind === 'releasing')
  const requests = events
    .slice(0, end < 0 ? undefined : end)
    .flatMap((one) =>
      one.kind === 'request-sent' && one.to !== STORE && !isUpkeep(one.body)
        ? JSON.stringify(one.body)
        : [],
    )
  const held = (options.startMs === undefined ? watches : [])
    .flatMap((one) => one.candidates(endpoints))
    .toSorted(
      (one, other) =>
        Number(one.isLeft) - Number(other.isLeft) || Number(other.expires) - Number(one.expires),
    )
  return {
    events,
    grants,
    held,
    requests,
    serverErrors: serverErrorsIn(events),
    lacksRow: held.length === 0 ? lackingRowIn(events, lock.tables) : undefined,
    ...(grants.length === 0 && { failure: calmFailure(path, calm, form) }),
  }
}

/** Runs the module in this file. */
export const tryModule = (module: string, options: TrialOptions): Trial => {
  const path = relativeReference(module)
  try {
    return refusing(path, () => observeCall(path, module, options))
  } catch (failure) {
    if (!(failure instanceof InputError)) throw failure
    return { events: [], grants: [], held: [], requests: [], serverErrors: [], failure }
  } finally {
    theRealm().hasStacks = false
  }
}

/** What the tested function returned, in a draft that does not test it yet. */
export const resultIn = ({ called, value }: RealGrant): unknown =>
  called === undefined
    ? (value as { readonly value?: unknown } | undefined)?.value
    : called.given[1]
