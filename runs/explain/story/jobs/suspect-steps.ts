/** Finds the jobs and steps that explain wrong data: those at a fault, those in conflict, and those executed twice or late. */

// Conflicts are guessed from the text of requests, so they choose rows and never a verdict.

import { shapeOfText } from '../../../engine/requests/job-requests.ts'
import { INVARIANT_NODE, isClient } from '../../../engine/plan/lock-setup.ts'
import type { Step } from './job-steps.ts'

/** How much a row explains. A short story keeps the lowest numbers. */
export const RANK = { result: 0, fault: 1, cause: 2, conflict: 3, context: 5, aside: 9 } as const

/** Steps that are further apart are not compared, so that a long run takes linear time. */
const REACH = 500

const jobOf = ({ asked }: Step): string => asked.hold

/** A script that returns nothing may have written all the same, and an UPDATE of no rows may be the mistake. */
const mayWrite = ({ effect, text, times, result }: Step): boolean =>
  effect === 'writes' ||
  (effect === 'idle' && times === 1 && result === (text.startsWith('EVAL') ? 'null' : '0 rows'))

const isOnData = (step: Step): boolean =>
  step.touches.length > 0 && (step.effect === 'reads' || mayWrite(step))

const overlap = (one: Step, other: Step): boolean =>
  one.touches.some((name) => other.touches.includes(name)) &&
  (one.where[0] !== other.where[0] || one.where[1] === other.where[1])

const conflict = (one: Step, other: Step): boolean =>
  jobOf(one) !== jobOf(other) && (mayWrite(one) || mayWrite(other)) && overlap(one, other)

/** A step of one job between two of another, and in conflict with both: no serial order of the jobs has that. */
const crossingsIn = (steps: readonly Step[]): readonly (readonly [Step, Step, Step])[] =>
  steps.flatMap((step, at) => {
    const rivals = (from: number, to: number) =>
      steps.slice(Math.max(0, from), to).filter((one) => conflict(one, step))
    const after = rivals(at, at + REACH)
    const lasts = new Map(rivals(at - REACH, at).map((one) => [jobOf(one), one]))
    return [...lasts].flatMap(([job, before]) => {
      const next = after.find((one) => jobOf(one) === job)
      return next === undefined ? [] : [[before, step, next] as const]
    })
  })

/** What is known of a run before its steps are ranked. */
interface Clues {
  readonly ofJobs: readonly Step[]
  readonly troubled: readonly Step[]
  /** Whether the invariant reads what a step touches. */
  readonly isJudged: (step: Step) => boolean
}

const findSuspects = ({ ofJobs, troubled, isJudged }: Clues) => {
  const onData = ofJobs.filter(isOnData)
  const hit = troubled.map(jobOf)
  // A write after a stale read is the likeliest cause.
  const weight = ([before, between, after]: readonly [Step, Step, Step]): number =>
    4 * Number(before.effect === 'reads' && mayWrite(after)) +
    2 * Number(isJudged(between)) +
    Number(hit.includes(jobOf(before)))
  const crossings = crossingsIn(onData).toSorted((one, other) => weight(other) - weight(one))
  const crossing: readonly Step[] = crossings[0] ?? []
  const pivot = crossing[2] ?? troubled[0] ?? onData[0]
  const own = onData.filter((one) => pivot && jobOf(one) === jobOf(pivot))
  const writes = own.filter((one) => mayWrite(one) && hit.includes(jobOf(one)))
  const repeated = writes.filter((one) =>
    writes.some((other) => other !== one && other.text === one.text),
  )
  const next = onData.find(
    (one) => one.untilMs >= (pivot?.untilMs ?? 0) && own.some((mine) => conflict(mine, one)),
  )
  // A write that was executed twice needs no second job.
  const rival = crossing[1] ?? (repeated.length === 0 ? next : undefined)
  const suspects = [pivot, rival].flatMap((one) => (one ? jobOf(one) : []))
  const crossed = crossings
    .map((one) => one.map(jobOf))
    .filter((jobs) => jobs.some((job) => suspects.includes(job)))
  const near = new Set([...hit, ...crossed.flat()])
  return {
    pivot,
    crossing,
    repeated,
    onData: onData.filter((one) => suspects.includes(jobOf(one))),
    distanceOf: (job: string): number => (suspects.includes(job) ? 0 : near.has(job) ? 1 : 3),
  }
}

const rankOf = (
  step: Step,
  { ofJobs, troubled, isJudged }: Clues,
  { crossing, repeated, onData }: ReturnType<typeof findSuspects>,
): number => {
  const { effect, text, result, times, remark } = step
  if (effect === 'idle' && (times > 1 || result.includes('NOSCRIPT'))) return RANK.aside
  if (result.endsWith('deadlock detected')) return RANK.conflict
  if (crossing.includes(step) || repeated.includes(step) || remark.endsWith('late'))
    return RANK.cause
  if (isOnData(step)) {
    // The other half of a crossing is mostly the same code in the other job.
    if (
      crossing.some((one) => conflict(one, step)) &&
      crossing.some((one) => shapeOfText(one) === shapeOfText(step))
    )
      return RANK.cause + 0.5
    const reasons = [
      isJudged(step),
      onData.some((one) => conflict(one, step)) || / for (?:update|share)/i.test(text),
      troubled.includes(step) || (crossing.length === 0 && mayWrite(step)),
    ]
    return RANK.conflict + reasons.filter((holds) => !holds).length
  }
  const job = ofJobs.filter((one) => jobOf(one) === jobOf(step))
  const at = job.indexOf(step)
  // Data that a job uses outside of its lock.
  const outside = effect === 'takes' ? job.slice(0, at) : effect === 'frees' ? job.slice(at) : []
  if (troubled.includes(step) || outside.some((one) => one.effect === 'writes' || isOnData(one)))
    return RANK.conflict + 0.5
  if (/^(?:commit|rollback)/i.test(text)) return RANK.conflict + 1.25
  if (effect === 'takes') return RANK.context + 0.1
  return effect === 'frees' || onData.some((one) => overlap(one, step))
    ? RANK.context + 1
    : RANK.aside
}

/**
 * The rank of each step, and what to add to the rank of any other row of a job.
 *
 * @param steps in the order of their effects
 * @param troubled the steps at which a fault began
 */
export const rankSteps = (steps: readonly Step[], troubled: readonly Step[]) => {
  const ofJobs = steps.filter(({ asked }) => isClient(asked.node))
  const judged = steps.filter((one) => one.asked.node === INVARIANT_NODE && isOnData(one))
  const clues = {
    ofJobs,
    troubled,
    isJudged: (step: Step) => judged.some((one) => overlap(one, step)),
  }
  const suspects = findSuspects(clues)
  const { pivot, crossing, distanceOf } = suspects
  const away = ({ event }: Step): number => Math.abs(event.atMs - (pivot?.event.atMs ?? 0))
  const nearest = ofJobs.toSorted(
    (one, other) => distanceOf(jobOf(one)) - distanceOf(jobOf(other)) || away(one) - away(other),
  )
  const ranks = new Map(judged.map((one, at) => [one, RANK.context + 0.25 + at]))
  // Of similar steps, the one nearest to the pivot stands for the others.
  const seen = new Map<string, number>()
  for (const step of new Set([...crossing, ...nearest.slice(0, REACH)])) {
    const [rank, distance] = [rankOf(step, clues, suspects), distanceOf(jobOf(step))]
    const key = [distance || jobOf(step), step.effect, rank].join()
    const count = seen.get(key) ?? 0
    seen.set(key, count + 1)
    ranks.set(step, rank + distance + 0.4 * count)
  }
  return { ranks, distanceOf }
}
