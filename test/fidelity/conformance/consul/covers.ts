/** The situations in which a recording shows each command of Consul. Only steps that the replay compares count. */

import type { Covered } from '../comparison.ts'
import { replayed } from './replay.ts'
import { isFound } from './steps.ts'
import type { Answer, RecordedStep, Recording } from './steps.ts'

/** A sequence that sends nothing for this long, or lets a read block for longer, waits for a TTL or a lock-delay. */
const WAIT_MS_MIN = 500

const outcomeOf = (answer: Answer): string => {
  if (isFound(answer)) return answer.pair === undefined ? 'missing key' : 'done'
  if (typeof answer === 'object') return 'error'
  return answer === false ? 'false' : 'done'
}

const covered = (step: RecordedStep, situation: string | undefined): Covered => {
  const outcome = outcomeOf(step.answer)
  if (step.op !== 'watch') return [step.op, situation ?? outcome, outcome]
  const { meanwhile, sentMs, repliedMs, waitMs } = step
  const end = repliedMs - sentMs < waitMs ? (situation ?? outcome) : 'timeout'
  return ['blocking get', end, `${outcome} ${meanwhile?.op}`]
}

export function* covers(recording: Recording): Iterable<Covered> {
  let waitsFor = 'waiting for a TTL'
  let situation: string | undefined
  let lastMs = 0
  for (const step of recording.steps.slice(0, replayed(recording).agreed)) {
    const isLongWatch = step.op === 'watch' && step.waitMs > WAIT_MS_MIN
    if (step.sentMs - lastMs >= WAIT_MS_MIN || isLongWatch) situation = waitsFor
    yield covered(step, situation)
    if (step.op === 'session-destroy') waitsFor = 'waiting for a lock-delay'
    lastMs = step.repliedMs
  }
}
