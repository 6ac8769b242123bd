/** Chooses the jobs and the requests at which the sweep aims. */

import type { ObservedJob, Operation } from '#algorithms'
import { onlyReads, shapeOfText } from '../../../engine/requests/job-requests.ts'
import { stepsOfJob } from './job-scenes.ts'
import type { JobStep } from './job-scenes.ts'

export const kindOfJobRequest = (request: { readonly text: string }): string =>
  shapeOfText(request).replace(/^EVALSHA/, 'EVAL')

/** The kinds of requests of a job. A client library sends the text of a script or a statement only once. */
export const shapesOfJob = ({ requests }: ObservedJob): readonly string[] => [
  ...new Set(
    requests
      .map(kindOfJobRequest)
      .filter((shape) => !/^(?:PREPARE|SCRIPT|ROLLBACK)\b/i.test(shape)),
  ),
]

/** At most so many items, evenly spread. Those that `isFirst` prefers get all the room that they need. */
export const evenlyOf = <Item>(
  items: readonly Item[],
  most: number,
  isFirst: (item: Item) => boolean,
): readonly Item[] => {
  const spread = (some: readonly Item[], count: number) =>
    some.filter((_, index) => (index * count) % some.length < count)
  const first = spread(items.filter(isFirst), most)
  const rest = spread(
    items.filter((one) => !isFirst(one)),
    most - first.length,
  )
  const chosen = new Set([...first, ...rest])
  return items.filter((one) => chosen.has(one))
}

/**
 * The first job, each job with a new kind of request, and each job after which the next one does less, such as the one that sells the last
 * item.
 */
const sweptJobsOf = (jobs: readonly ObservedJob[]): readonly ObservedJob[] => {
  const shapes = jobs.map(shapesOfJob)
  const paths = jobs.map(({ hasReturned }, index) => `${hasReturned} ${shapes[index]?.length}`)
  return jobs.filter((_job, index) => {
    const earlier = shapes.slice(0, index).flat()
    const isLastOfPath = paths.indexOf(paths[index + 1] ?? '') === index + 1
    return isLastOfPath || shapes[index]?.some((shape) => !earlier.includes(shape))
  })
}

const JOBS_MAX = 4
const STEPS_MAX = 48

/** The steps to sweep, and how many there are in all. */
export const sweptStepsOf = ({ observed }: Operation) => {
  const jobs = sweptJobsOf(observed.jobs)
  const candidates = jobs.slice(0, JOBS_MAX).flatMap(stepsOfJob)
  const isTelling = (step: JobStep): boolean =>
    !onlyReads(step) &&
    candidates.find((one) => one.job === step.job && shapeOfText(one) === shapeOfText(step)) ===
      step
  return { steps: evenlyOf(candidates, STEPS_MAX, isTelling), all: jobs.flatMap(stepsOfJob).length }
}
