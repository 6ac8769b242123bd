/** The sites of a run, at which moves apply: its requests, its holds, and the ends of its attempts. */

import { RACE_MS } from '../../../engine/endings/hindrances.ts'
import { holdRecordsAt } from '../../../engine/endings/hold-records.ts'
import type { HoldRecord } from '../../../engine/endings/hold-records.ts'
import { numberOfNode } from '../../../engine/plan/lock-setup.ts'
import type { ScriptTurn } from '../../../engine/plan/plan.ts'
import type { TracedRequest, TracedRun } from '../../../engine/requests/traced-requests.ts'
import type { Scene } from '../scene.ts'

/** A call of `acquire`, with the hold that it led to. */
export interface AttemptSite extends HoldRecord {
  /** The indexes of its client and its job in the scripts. */
  readonly who: number
  readonly turn: number
  readonly job: ScriptTurn
  /** The attempt of the same client before it. */
  readonly earlier: AttemptSite | undefined
  readonly requests: RequestSite[]
}

export type HoldSite = AttemptSite & { readonly enteredMs: number }

/** `renewal` is what a holder sends while it only waits for its work. */
export type RequestPhase = TracedRequest['stage'] | 'renewal'

/** The requests that an attempt sends at one instant: a pipeline, or the votes of a quorum. */
export interface RequestSite {
  readonly attempt: AttemptSite
  readonly atMs: number
  readonly phase: RequestPhase
  /** The same for requests of one phase that differ only in their values. */
  readonly kind: string
  readonly sent: [TracedRequest, ...TracedRequest[]]
  /** Whether it got no reply, or an error that the plan has injected. */
  hasFailed: boolean
  /** The site before it in its phase. */
  readonly previous: RequestSite | undefined
}

export interface Sites {
  readonly attempts: readonly AttemptSite[]
  readonly holds: readonly HoldSite[]
  readonly requests: readonly RequestSite[]
  /** The requests of the lock's jobs, which belong to no attempt. */
  readonly ofJobs: readonly TracedRequest[]
}

/** Owners, times and counters. Replies of 0, 1 and 2 usually choose a branch. */
const VALUES = /client-[\d.#]+|(?=[\w+/-]*\d)[\w+/-]{8,}…?|\d+\.\d+|\d{2,}|[3-9]/g

const kindOf = ({ shape, body }: TracedRequest): string => {
  if (shape.startsWith('query ')) return shape.replaceAll(/'[^']*'/g, '?').replaceAll(VALUES, '?')
  const { keys = [] } = (body ?? {}) as { readonly keys?: readonly unknown[] }
  return `${shape} ${String(keys).replaceAll(VALUES, '?').replaceAll(/\d/g, '?')}`
}

const isUnanswered = ({ reply = 'no reply' }: TracedRequest): boolean =>
  /no reply|is lost/.test(reply)

const attemptsIn = ({ facts }: TracedRun, { scripts }: Scene, turnAt?: (ms: number) => number) => {
  const latest = new Map<string, AttemptSite>()
  return [...holdRecordsAt(facts, Infinity).values()].flatMap((hold) => {
    if (!hold.name.includes('#')) return []
    const who = numberOfNode(hold.client) - 1
    const earlier = latest.get(hold.client)
    const isNext = earlier?.enteredMs !== undefined || earlier?.job.once === true
    const turn = turnAt?.(hold.askedMs) ?? (earlier?.turn ?? 0) + Number(isNext)
    const job = scripts[who] && (scripts[who][turn] ?? (turnAt && {}))
    if (job === undefined) return []
    const attempt: AttemptSite = { ...hold, who, turn, job, earlier, requests: [] }
    latest.set(hold.client, attempt)
    return attempt
  })
}

/** `turnAt`: the job that belongs to a time, if clients do not simply do one after the other. */
export const sitesOf = (run: TracedRun, scene: Scene, turnAt?: (ms: number) => number): Sites => {
  const attempts = attemptsIn(run, scene, turnAt)
  const byName = new Map(attempts.map((one) => [one.name, one]))
  const holds = attempts
    .filter((one): one is HoldSite => one.enteredMs !== undefined)
    .sort((one, other) => one.enteredMs - other.enteredMs)
  const marginMs = RACE_MS + (run.result.algorithm.realCode?.observed.work?.ms ?? 0)
  const refusedMs = (scene.faults ?? []).flatMap(({ kind, at }) =>
    kind === 'refuse' ? Number(at) : [],
  )
  const requests: RequestSite[] = []
  for (const request of run.requests) {
    const { client, atMs } = request
    const waiting = holds.find(
      ({ client: holder, enteredMs, releasingMs = Infinity }) =>
        holder === client && atMs > enteredMs + RACE_MS && atMs < releasingMs - marginMs,
    )
    const attempt = waiting ?? byName.get(request.hold)
    if (attempt === undefined) continue
    const phase = waiting ? 'renewal' : request.stage
    const last = attempt.requests.at(-1)
    const previous = last?.phase === phase ? last : undefined
    const hasFailed = isUnanswered(request) || refusedMs.some((ms) => atMs < ms && ms < atMs + 1)
    if (previous?.atMs === atMs) {
      previous.sent.push(request)
      previous.hasFailed ||= hasFailed
    } else {
      const kind = `${phase} ${kindOf(request)}`
      const site: RequestSite = { attempt, atMs, phase, kind, sent: [request], hasFailed, previous }
      attempt.requests.push(site)
      requests.push(site)
    }
  }
  const ofJobs = run.requests.filter(({ client }) => run.result.setup.nodes.jobs.includes(client))
  return { attempts, holds, requests, ofJobs }
}

/** Sorted, because servers in the same state are alike. */
export const repliesOf = (site: RequestSite | undefined): string =>
  (site?.sent ?? [])
    .map((one) => (isUnanswered(one) ? '-' : (one.reply?.replaceAll(VALUES, '?') ?? '')))
    .sort()
    .join()

const ownersOf = ({ sent, attempt }: RequestSite): string =>
  sent
    .map(({ before }) => (before ? String(before.hold === attempt.name) : 'free'))
    .sort()
    .join()

const endOf = (attempt: AttemptSite | undefined): string => {
  if (attempt === undefined) return 'none'
  const { left, hasFailed, toldMs, isCrashed } = attempt
  if (left === undefined) return isCrashed ? 'crashed' : 'open'
  return [left.kind === 'denied' || left.outcome, hasFailed, toldMs !== undefined].join()
}

/** Each name has the parts of the one before, and one more. */
const namesBy = (...parts: readonly string[]): readonly string[] =>
  parts.map((_part, index) => parts.slice(0, index + 1).join('|'))

/** `origin` names the root and the last move that led to the site. */
export const namesOfRequest = (site: RequestSite, origin: string) => {
  const { kind, previous, attempt } = site
  const leavesTimer = attempt.requests.at(-1)?.phase === 'idle'
  return namesBy(
    kind,
    `${previous?.hasFailed === true} ${leavesTimer}`,
    `${previous?.kind}`,
    `${ownersOf(site)} ${repliesOf(previous)}`,
    origin,
  )
}

/** A hold is named by the path on which it began, and by how the holds before it ended. */
export const namesOfHold = (hold: HoldSite, { holds }: Sites, origin: string) => {
  const taking = hold.requests.filter(({ phase }) => phase === 'acquire')
  const hasMetError = taking.some((one) => one.hasFailed)
  const own = holds.findLast((one) => one.who === hold.who && one.enteredMs < hold.enteredMs)
  return namesBy(
    `${taking.at(-1)?.kind} ${hasMetError} ${endOf(own)}`,
    `${own?.requests.find((one) => one.hasFailed)?.phase} ${hold.earlier?.requests.some((one) => one.hasFailed) === true}`,
    endOf(holds[holds.indexOf(hold) - 1]),
    endOf(hold.earlier),
    origin,
  )
}

/** The replies of a job decide what it sends next, so they are part of its name. */
export const namesOfJob = (request: TracedRequest, origin: string) => [
  `job ${kindOf(request)} ${request.reply?.replaceAll(VALUES, '?')} ${origin}`,
]

export const namesOfEnd = (attempt: AttemptSite, origin: string) => {
  const last = attempt.requests.at(-1)
  return namesBy(
    endOf(attempt),
    `${attempt.requests.find((one) => one.hasFailed)?.phase}`,
    `${last?.kind}`,
    repliesOf(last),
    origin,
  )
}

/** The same for runs whose clients sent the same requests, and got the same replies. */
export const historyOf = ({ requests, attempts }: Sites): string =>
  [
    ...requests.map((one) => `${one.attempt.who} ${one.kind.length} ${repliesOf(one)}`),
    ...attempts.map(endOf),
  ].join()

/** The hold of another client that works at this time. */
export const holderBeside = ({ holds }: Sites, { attempt, atMs }: RequestSite) =>
  holds.find(
    ({ who, enteredMs, releasingMs = 0 }) =>
      who !== attempt.who && enteredMs < atMs && atMs < releasingMs,
  )

/** Whether another client asks for the lock at this time, and goes on until it has it. */
export const hasWaiter = (
  { attempts, holds }: Sites,
  { who }: AttemptSite,
  atMs: number,
): boolean =>
  holds.some(
    (hold) =>
      hold.who !== who &&
      hold.enteredMs > atMs &&
      hold.job.once !== true &&
      attempts.some((one) => one.who === hold.who && one.turn === hold.turn && one.askedMs <= atMs),
  )
