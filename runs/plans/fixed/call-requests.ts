/** The requests of one call of the first client, and their servers. */

import type { HoldStage } from '../../engine/endings/endings.ts'
import { effectOf } from '../../engine/requests/deciding-requests.ts'
import type { TracedRequest, TracedRun } from '../../engine/requests/traced-requests.ts'
import { FIRST } from './scene.ts'

/** The requests of the first client in a stage of its first attempt from this time on. */
export const requestsOfStage = ({ requests }: TracedRun, stage: HoldStage, fromMs = 0) => {
  const own = requests.filter(
    (one) => one.client === FIRST && one.stage === stage && one.atMs >= fromMs,
  )
  return own.filter(({ hold }) => hold === own[0]?.hold)
}

/** The servers to which a call sends this kind of request. */
export const receiversOf = (requests: readonly TracedRequest[], { shape }: TracedRequest) => [
  ...new Set(requests.flatMap((one) => (one.shape === shape ? one.to : []))),
]

/** The servers that vote on a free lock. */
export const votersIn = (alone: TracedRun, fromMs: number): readonly string[] => {
  const taking = requestsOfStage(alone, 'acquire', fromMs)
  const vote = taking.find((one) => effectOf(one) === 'takes')
  return vote === undefined ? [] : receiversOf(taking, vote)
}
