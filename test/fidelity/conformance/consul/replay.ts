/** Replays a recording on the Consul model. */

// The model gets each request at the time at which it was sent, so its deadlines (the ends of sessions and lock-delays) are never later
// than the real ones. The real ones are later by at most the slack, which is measured for each recording. An answer that came before a
// deadline, or a request that was sent after its slack, must agree exactly. In between, both outcomes are correct, and the replay ends.

import { compareAnswers } from '../comparison.ts'
import type { Difference } from '../comparison.ts'
import { Indices } from './indices.ts'
import { Model } from './model.ts'
import { isFound } from './steps.ts'
import type { Answer, RecordedRequest, RecordedWatch, Recording } from './steps.ts'

/** For delays that neither a request nor the measurement of stalls has seen. */
const MARGIN_MS = 100
/** A blocking read waits longer by up to this part of its time, at random. */
const JITTER = 1 / 16

const TOO_CLOSE = 'too close to a deadline'
type Outcome = Difference | typeof TOO_CLOSE | undefined

const slackOf = ({ steps, stallMs }: Recording): number => {
  const requests = steps.flatMap((step) => (step.op === 'watch' ? (step.meanwhile ?? []) : step))
  const slowestMs = Math.max(0, ...requests.map(({ sentMs, repliedMs }) => repliedMs - sentMs))
  return slowestMs + stallMs + MARGIN_MS
}

class Replay {
  private readonly model = new Model()
  private readonly slackMs: number
  private readonly realIndices: Indices
  private readonly modelIndices: Indices
  /** The model's index in the last `get` of each key. */
  private readonly lastIndices = new Map<string, number>()

  constructor(recording: Recording) {
    this.slackMs = slackOf(recording)
    this.realIndices = new Indices(recording.hasOwnServer)
    this.modelIndices = new Indices(recording.hasOwnServer)
  }

  ask(at: number, request: RecordedRequest): Outcome {
    const { model } = this
    model.runUntil(request.sentMs)
    if (this.hasDeadline(request.sentMs, request.repliedMs)) return TOO_CLOSE
    const { answer } = model.ask(request)
    if (request.op === 'get' && isFound(answer)) this.lastIndices.set(request.key, answer.index)
    return this.compare(at, request.op, request.answer, answer)
  }

  watch(at: number, watch: RecordedWatch): Outcome {
    const { model, slackMs } = this
    const { key, waitMs, meanwhile, sentMs, repliedMs } = watch
    const timeoutMs = sentMs + waitMs
    model.runUntil(sentMs)
    if (this.hasDeadline(sentMs, sentMs + slackMs)) return TOO_CLOSE
    const asked = model.watch(watch, this.lastIndices.get(key) ?? 0)
    if (meanwhile !== undefined) {
      const outcome = meanwhile.repliedMs < timeoutMs ? this.ask(at, meanwhile) : TOO_CLOSE
      if (outcome !== undefined) return outcome
    }
    model.runUntil(repliedMs)
    const mayHaveTimedOut = repliedMs >= timeoutMs
    if (mayHaveTimedOut && this.hasDeadline(timeoutMs, repliedMs)) return TOO_CLOSE
    const { answer, answeredMs = repliedMs } = asked
    const isInTime = repliedMs - answeredMs <= slackMs + (mayHaveTimedOut ? waitMs * JITTER : 0)
    return (
      this.compare(at, 'watch', watch.answer, answer) ??
      compareAnswers(at, 'end of watch', repliedMs, isInTime ? repliedMs : answeredMs)
    )
  }

  /** Whether the real server may have reached a deadline in this time. */
  private hasDeadline(fromMs: number, toMs: number): boolean {
    return this.model.deadlines.some((atMs) => atMs <= toMs && fromMs <= atMs + this.slackMs)
  }

  private compare(at: number, name: string, real: Answer, model: Answer | undefined): Outcome {
    const { realIndices, modelIndices } = this
    return compareAnswers(at, name, realIndices.relative(real), modelIndices.relative(model))
  }
}

/** The number of steps in which the model agrees with the recording, and the difference in the next one, if there is one. */
export const replayed = (
  recording: Recording,
): { readonly agreed: number; readonly difference?: Difference } => {
  const replaying = new Replay(recording)
  for (const [at, step] of recording.steps.entries()) {
    const outcome = step.op === 'watch' ? replaying.watch(at, step) : replaying.ask(at, step)
    if (outcome === TOO_CLOSE) return { agreed: at }
    if (outcome !== undefined) return { agreed: at, difference: outcome }
  }
  return { agreed: recording.steps.length }
}
