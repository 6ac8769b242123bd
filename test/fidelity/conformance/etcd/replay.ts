/** Replays a recording on the etcd model. */

import type { Body, KeyValue } from '../../../../sim/services/etcd/protocol.ts'
import { compareAnswers } from '../comparison.ts'
import type { Difference } from '../comparison.ts'
import { Model } from './model.ts'
import type { Asked } from './model.ts'
import { ELECTION_TIMEOUT_MS, HEARTBEAT_MS } from './processes.ts'
import type { RecordedStep, Recording } from './server.ts'
import type { Request } from './steps.ts'
import type { Answer } from './translate.ts'

type Sent = Extract<RecordedStep, { readonly send: Request }>

const PATIENCE_MS = 5_000
const SHORT_PATIENCE_MS = 100
/** Client libraries repeat a keepalive that gets no answer. */
const KEEPALIVE_AGAIN_MS = 500
const NO_LEASE = 999_999
/**
 * How much the end of a lease may differ: a leader checks leases every 500 ms, from an instant that cannot be observed
 * (lessor.go, runLoop), and a busy machine is late.
 */
const END_TOLERANCE_MS = 500 + 300
const LATEST_END_MS = 10_000

const revisionOf = (answer: Answer): number | undefined =>
  (answer as { readonly revision?: number } | null | undefined)?.revision

class Replay {
  private readonly steps: readonly RecordedStep[]
  private readonly model: Model
  /** The model's ids of the leases that were granted. */
  private readonly leases: number[] = []
  private readonly watches: { readonly at: number; readonly events: readonly unknown[] }[] = []
  private readonly goneAtMs = new Map<string, number>()
  /** How far the model's clock is behind that of the recording. */
  private behindMs = 0
  private flight: { readonly at: number; readonly sent: Sent } | undefined

  constructor({ servers, steps }: Recording) {
    this.steps = steps
    this.model = new Model(servers, {
      heartbeatMs: HEARTBEAT_MS,
      electionTimeoutMs: ELECTION_TIMEOUT_MS,
    })
  }

  difference(): Difference | undefined {
    for (const [index, step] of this.steps.entries()) {
      const { atMs } = step
      if (atMs !== undefined && !('end' in step || 'wait' in step)) this.runUntil(atMs)
      const difference = this.land(index) ?? this.step(index, step)
      if (difference !== undefined) return difference
    }
    const last = this.steps.length - 1
    for (const { at, events } of this.watches) {
      const difference = compareAnswers(last, 'watch', this.steps[at]?.answer, events)
      if (difference !== undefined) return difference
    }
    return undefined
  }

  private runUntil(atMs: number): void {
    const { model, behindMs } = this
    if (atMs - behindMs > model.nowMs) model.run(() => false, atMs - behindMs - model.nowMs)
  }

  private step(index: number, step: RecordedStep): Difference | undefined {
    const { model } = this
    if ('ask' in step) {
      const { ask, at } = step
      if (ask.op === 'watch') {
        this.watches.push({ at: index, events: model.watch(at, ask) })
        return undefined
      }
      return compareAnswers(index, ask.op, step.answer, this.ask(ask, at))
    }
    if ('send' in step) {
      this.flight = { at: index, sent: step }
      return undefined
    }
    if ('fault' in step) {
      const next = this.steps.slice(index).find(({ leader }) => leader !== undefined)
      model.nextLeader = next?.leader ?? 0
      model.fail(step.server, step.fault)
      return undefined
    }
    if ('passMs' in step) return undefined
    if ('end' in step) return this.end(index, step.end, step.atMs ?? 0)
    if ('mend' in step) {
      model.mend(step.mend)
      model.run(() => model.isSettled, PATIENCE_MS)
    } else {
      model.run(() => model.leader >= 0, PATIENCE_MS)
      // The duration of an election is random. Times after it are counted from the new leader.
      if (step.atMs !== undefined) this.behindMs = step.atMs - model.nowMs
    }
    return compareAnswers(index, 'leader', step.leader, model.leader)
  }

  /** Whether the lease of a key ends when it did on the real server. */
  private end(index: number, key: string, atMs: number): Difference | undefined {
    const { model, goneAtMs } = this
    const isGone = (): boolean => {
      for (const each of ['a', 'b']) {
        if (!model.has(each) && !goneAtMs.has(each)) goneAtMs.set(each, model.nowMs)
      }
      return goneAtMs.has(key)
    }
    model.run(isGone, LATEST_END_MS)
    const modelMs = (goneAtMs.get(key) ?? Infinity) + this.behindMs
    const agrees = Math.abs(modelMs - atMs) <= END_TOLERANCE_MS
    return compareAnswers(index, 'end of lease', atMs, agrees ? atMs : modelMs)
  }

  /**
   * Delivers the request that was in flight at the time at which the recording shows it: before the first step that has
   * seen it. If no step has, it was lost with its server.
   */
  private land(index: number): Difference | undefined {
    const { flight, model } = this
    if (flight === undefined) return undefined
    const { at, sent } = flight
    const { send, answer = null, appliedAt } = sent
    const before = appliedAt === undefined ? revisionOf(answer) : appliedAt - 1
    if (before === undefined && answer === null) {
      this.flight = undefined
      if (!model.isDown(sent.at)) model.askUnheard(sent.at, this.body(send))
      return undefined
    }
    const next = this.nextRevision(index)
    if (before !== undefined && (model.revision !== before || next <= before)) return undefined
    this.flight = undefined
    const given = this.ask(send, model.isDown(sent.at) ? model.leader : sent.at)
    return answer === null ? undefined : compareAnswers(at, send.op, answer, given)
  }

  /** The revision of the cluster in its next answer. */
  private nextRevision(from: number): number {
    let cutOff = -1
    for (const [index, step] of this.steps.entries()) {
      if ('fault' in step) cutOff = step.server
      else if ('mend' in step) cutOff = -1
      else if (index >= from && 'ask' in step && step.at !== cutOff) {
        const revision = revisionOf(step.answer)
        if (revision !== undefined) return revision
      }
    }
    return Infinity
  }

  private ask(request: Request, at: number): Answer {
    const { model } = this
    const isStale = request.op === 'range' && request.serializable === true
    const patienceMs = model.isDown(at) && !isStale ? SHORT_PATIENCE_MS : PATIENCE_MS
    const body = this.body(request)
    let asked: Asked = model.ask(at, body)
    for (let waitedMs = 0; asked.reply === undefined && waitedMs < patienceMs;) {
      const waitMs = request.op === 'lease-keepalive' ? KEEPALIVE_AGAIN_MS : patienceMs
      const { reply } = asked
      model.run(() => asked.reply !== reply, waitMs)
      waitedMs += waitMs
      if (asked.reply === undefined && waitedMs < patienceMs) asked = model.ask(at, body)
    }
    const { reply } = asked
    if (reply === undefined) return null
    return reply.ok ? this.answer(request, reply.value) : { error: reply.code }
  }

  private lease(lease: number): number {
    return lease === 0 ? 0 : (this.leases[lease - 1] ?? NO_LEASE)
  }

  private body(request: Request): Body {
    const withLease = <Each extends object>(each: Each): Each =>
      'lease' in each ? { ...each, lease: this.lease(each.lease as number) } : each
    switch (request.op) {
      case 'range':
        return { serializable: false, ...request }
      case 'txn':
        return {
          ...request,
          success: request.success.map(withLease),
          failure: request.failure.map(withLease),
        }
      case 'lease-revoke':
      case 'lease-keepalive':
        return { op: request.op, id: this.lease(request.lease) }
      default:
        return withLease(request)
    }
  }

  private answer({ op }: Request, value: unknown): Answer {
    const pairs = (kvs: readonly KeyValue[]) =>
      kvs.map((kv) => ({ ...kv, lease: this.leases.indexOf(kv.lease) + 1 }))
    if (op === 'range') {
      const { revision, kvs } = value as { revision: number; kvs: readonly KeyValue[] }
      return { revision, kvs: pairs(kvs) }
    }
    if (op === 'txn') {
      const { responses, ...rest } = value as { responses: readonly (readonly KeyValue[])[] }
      return { ...rest, responses: responses.map(pairs) }
    }
    if (op === 'lease-revoke') return {}
    if (op === 'lease-grant' || op === 'lease-keepalive') {
      const { id, ttlMs } = value as { id: number; ttlMs: number }
      if (op === 'lease-grant') this.leases.push(id)
      return { ttlMs }
    }
    return value
  }
}

export const replay = (recording: Recording): Difference | undefined =>
  new Replay(recording).difference()
