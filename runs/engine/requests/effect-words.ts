/** What a request did to the lock, in words. */

import { listOf } from '#sim'
import { effectOf } from './deciding-requests.ts'
import type { LoggedRequest } from './request-log.ts'
import type { LockState } from './traced-requests.ts'

type TimeText = (ms: number) => string

const untilText = ({ untilMs }: LockState, timeText: TimeText): string => {
  if (untilMs === undefined) return ''
  return untilMs === Infinity ? ' without expiry' : ` until ${timeText(untilMs)}`
}

/** `free`, or `held by client-1 until 10 s`. */
export const stateText = (state: LockState | undefined, timeText: TimeText): string =>
  state === undefined ? 'free' : `held by ${state.client}${untilText(state, timeText)}`

/** Undefined if the lock was free and stays so, or if a client only reads while it has the lock. */
const onOneServer = (request: LoggedRequest, timeText: TimeText): string | undefined => {
  const { before, after, hold, stage, isWrite } = request
  const [was, is] = [before, after].map((state) => stateText(state, timeText))
  if (after === undefined) {
    if (before === undefined) return undefined
    return before.hold === hold ? 'the lock is now free' : `the lock was ${was}, and is now free`
  }
  if (before === undefined) return `the lock is now ${is}`
  if (effectOf(request) === 'none')
    return isWrite || stage === 'release' || after.hold !== hold
      ? `the lock is still ${is}`
      : undefined
  return before.hold === after.hold
    ? `the lock is now ${is}, instead of${untilText(before, timeText) || ' without expiry'}`
    : `the lock was ${was}, and is now ${is}`
}

/** The effect of one request, or of the same one on several servers. If they differ, it counts who has how many of them. */
export const effectText = (
  volley: readonly LoggedRequest[],
  timeText: TimeText,
): string | undefined => {
  const [text, ...others] = new Set(volley.map((one) => onOneServer(one, timeText)))
  const holders = volley.map(({ after }) => after?.client)
  const changes = new Set(
    volley.map((one) => [one.before?.hold, one.after?.hold, effectOf(one)].join()),
  )
  if (others.length === 0 || changes.size === 1) return text
  const counts = [...new Set(holders)]
    .toSorted((one = '', other = '') => (one < other ? -1 : 1))
    .map((client) => {
      const count = holders.filter((one) => one === client).length
      return client === undefined
        ? `${count} ${count === 1 ? 'is' : 'are'} free`
        : `${client} has ${count}`
    })
  return `of these ${volley.length} servers, ${listOf(counts)}`
}
