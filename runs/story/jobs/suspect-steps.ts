/** Finds the jobs and steps that explain wrong data: those at a fault, those in conflict, and those executed twice or late. */

import { INVARIANT_NODE, isClient } from '../../plan/lock-setup.ts'
import type { Step } from './job-steps.ts'

/** How much a row explains. A short story keeps the lowest numbers. */
export const RANK = { result: 0, fault: 1, cause: 2, conflict: 3, context: 5, aside: 9 } as const

/** Steps that are further apart are not compared, so that a long run takes linear time. */
const REACH = 300

const jobOf = ({ asked }: Step): string => asked.hold

/** A script that returns nothing may have written all the same. */
const mayWrite = ({ effect, text, times, result }: Step): boolean =>
  effect === 'writes' || (text.startsWith('EVAL') && times === 1 && result === 'null')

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

/**
 * The rank of each step, and what to add to the rank of any other row of a job.
 *
 * @param steps in the order of their effects
 * @param troubled the steps at which a fault began
 */
export const rankSteps = (steps: readonly Step[], troubled: readonly Step[]) => {
  const ofJobs = steps.filter(({ asked }) => isClient(asked.node))
  const ofInvariant = steps.filter(({ asked }) => asked.node === INVARIANT_NODE)
  const isJudged = (step: Step): boolean => ofInvariant.some((one) => overlap(one, step))
  const onData = ofJobs.filter(isOnData)
  const hit = troubled.map(jobOf)
  // A stale read of what the invariant looks at is the likeliest cause.
  const weight = ([before, between]: readonly [Step, Step, Step]): number =>
    4 * Number(isJudged(between)) +
    2 * Number(before.effect === 'reads') +
    Number(hit.includes(jobOf(before)))
  const crossings = crossingsIn(onData).toSorted((one, other) => weight(other) - weight(one))
  const [main = []] = crossings
  const pivot = main[2] ?? troubled[0] ?? onData[0]
  const own = onData.filter((one) => pivot && jobOf(one) === jobOf(pivot))
  const rival =
    main[1] ??
    onData.find(
      (one) => one.untilMs >= (pivot?.untilMs ?? 0) && own.some((mine) => conflict(mine, one)),
    )
  const suspects = [pivot, rival].flatMap((one) => (one ? jobOf(one) : []))
  const near = crossings.flatMap(([before, between]) =>
    suspects.includes(jobOf(before)) ? jobOf(between) : [],
  )
  const distanceOf = (job: string): number =>
    suspects.includes(job) ? 0 : near.includes(job) || hit.includes(job) ? 1.5 : 4
  const ofSuspects = onData.filter((one) => suspects.includes(jobOf(one)))

  const rankOf = (step: Step): number => {
    const { effect, text, times, remark } = step
    const job = ofJobs.filter((one) => jobOf(one) === jobOf(step))
    const at = job.indexOf(step)
    if (main.some((one) => one === step)) return RANK.cause
    if (effect === 'idle' && (times > 1 || /NOSCRIPT/.test(step.result))) return Infinity
    if (remark.endsWith('late')) return RANK.cause
    if (isOnData(step)) {
      const isRepeated =
        hit.includes(jobOf(step)) &&
        mayWrite(step) &&
        job.some((one) => one !== step && one.text === text && mayWrite(one))
      const reasons = [
        isJudged(step),
        isRepeated || ofSuspects.some((one) => conflict(one, step)),
        isRepeated ||
          troubled.includes(step) ||
          (main.length > 0 ? main.some((one) => conflict(one, step)) : mayWrite(step)),
      ]
      return RANK.conflict + reasons.filter((holds) => !holds).length
    }
    // Data that a job uses outside of its lock.
    const outside = effect === 'takes' ? job.slice(0, at) : effect === 'frees' ? job.slice(at) : []
    if (troubled.includes(step) || outside.some((one) => one.effect === 'writes' || isOnData(one)))
      return RANK.conflict + 0.5
    if (/^(?:commit|rollback)/i.test(text)) return RANK.conflict + 1.5
    if (effect === 'takes') return RANK.context + 0.1
    return effect === 'frees' || own.some((one) => overlap(one, step)) ? RANK.context + 2 : Infinity
  }

  // Of similar steps of a job, the one nearest to the pivot stands for the others.
  const seen = new Map<string, number>()
  const away = ({ event }: Step): number => Math.abs(event.atMs - (pivot?.event.atMs ?? 0))
  const nearest = ofJobs.toSorted(
    (one, other) => distanceOf(jobOf(one)) - distanceOf(jobOf(other)) || away(one) - away(other),
  )
  const ranks = new Map<Step, number>(
    ofInvariant.filter(isOnData).map((one) => [one, RANK.context + 0.25]),
  )
  for (const step of new Set([...main, ...nearest.slice(0, REACH)])) {
    const rank = rankOf(step)
    const key = [distanceOf(jobOf(step)) || jobOf(step), step.effect, rank].join()
    const count = seen.get(key) ?? 0
    seen.set(key, count + 1)
    ranks.set(step, rank + distanceOf(jobOf(step)) + 0.4 * count)
  }
  return { ranks, distanceOf }
}
