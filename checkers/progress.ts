/** progress: the jobs of an operation do not block each other, and the next one gets through after a fault. */

import type { FactEvent, FactOf } from '#sim'
import { defineChecker } from './checker.ts'
import type { Finding, OperationTimes } from './checker.ts'
import { held, inconclusive, notOffered, untested, violated } from './verdict.ts'
import { inMs } from './words.ts'

const stalled = (from: FactEvent, to: FactEvent, text: string): Finding =>
  violated(
    text,
    { waitedMs: to.atMs - from.atMs },
    { events: [from, to], proof: [`The wait began at ${inMs(from.atMs)}.`, `${text}.`] },
  )

/** The facts before the first fault that is more than a short delay. */
const calmPart = (facts: readonly FactEvent[], { raceMs }: OperationTimes) => {
  const isShort = ({ what, fault, atMs }: FactOf<'fault-began'>): boolean =>
    ['pause', 'disk', 'stall', 'lag'].includes(what) &&
    facts.some(
      (one) => one.kind === 'fault-ended' && one.fault === fault && one.atMs <= atMs + raceMs,
    )
  const end = facts.findIndex((one) => one.kind === 'fault-began' && !isShort(one))
  return end < 0 ? facts : facts.slice(0, end)
}

/** A lock may draw its TTL. */
const isLease = (ttlMs: number, leasesMs: readonly number[]): boolean =>
  ttlMs >= 0.8 * Math.min(...leasesMs) && ttlMs <= 1.2 * Math.max(...leasesMs)

/** A time in which jobs ran and none ended, and which lasted until a lease expired, or for ever. */
const findStall = (facts: readonly FactEvent[], { leasesMs, jobMs }: OperationTimes) => {
  const running = new Map<string, string>()
  let since: FactEvent | undefined
  for (const event of facts) {
    if (event.kind === 'job-began' && running.set(event.node, event.hold).size === 1) since = event
    if (event.kind === 'job-ended' || event.kind === 'crashed') running.delete(event.node)
    if (event.kind === 'job-ended' || event.kind === 'fault-ended') since = event
    if (since === undefined || running.size === 0) continue
    const waitedMs = event.atMs - since.atMs
    if (event.kind === 'jobs-over')
      return stalled(since, event, `No job ended for ${inMs(Math.round(waitedMs))}`)
    const isLeaseOver =
      event.kind === 'key-ended' && event.cause === 'expired' && isLease(event.ttlMs, leasesMs)
    // A job that takes longer than its lease is slow, but waits for nothing.
    if (isLeaseOver && waitedMs > event.ttlMs / 2 + jobMs)
      return stalled(since, event, `No job ended until the key ${event.key} expired`)
  }
  return undefined
}

/** A job that PostgreSQL has aborted, and that has not tried again. */
const findDeadlock = (facts: readonly FactEvent[]): Finding | undefined => {
  const ended = facts.find((one) => one.kind === 'job-ended' && one.deadlock)
  if (ended?.kind !== 'job-ended') return undefined
  const { deadlock = [], n } = ended
  const jobs = deadlock.map(({ hold }) =>
    facts.find((one): one is FactOf<'job-began'> => one.kind === 'job-began' && one.hold === hold),
  )
  const proof = deadlock.map(
    ({ statement, lock }, at) =>
      `Job ${jobs[at]?.n} waited behind job ${jobs[(at + 1) % jobs.length]?.n} for ${lock}: ${statement}.`,
  )
  const text = `PostgreSQL aborted job ${n} in a deadlock (40P01)`
  return violated(text, {}, { events: [jobs[0] ?? ended, ended], proof: [...proof, `${text}.`] })
}

const STIRRING = ['job-began', 'job-ended', 'fault-began', 'fault-ended', 'jobs-over']

/** The verdict on job 2, if it runs alone and long after the last fault. */
const judgeRecovery = (facts: readonly FactEvent[], times: OperationTimes): Finding | undefined => {
  const stirs = facts.filter(({ kind }) => STIRRING.includes(kind))
  const index = stirs.findIndex((one) => one.kind === 'job-began' && one.n === 2)
  const [before, began, next] = [stirs[index - 1], stirs[index], stirs[index + 1]]
  if (before === undefined || began === undefined || next === undefined) return undefined
  const quietMs = began.atMs - before.atMs
  const isDisturbed = stirs.slice(index).some(({ kind }) => kind.startsWith('fault-'))
  if (quietMs < times.recoveryMs || isDisturbed) return undefined
  const later = `The next job began ${Math.floor(quietMs / 60_000)} minutes later, and`
  if (next.kind === 'jobs-over') return stalled(began, next, `${later} never ended`)
  if (next.kind !== 'job-ended' || next.n !== 2) return undefined
  if (next.outcome === 'ok') return held('the next job returned', {})
  return times.secondReturns ? stalled(began, next, `${later} threw: ${next.text}`) : undefined
}

/** Under a fault a job may fail or wait, so only runs without one, and jobs long after one, are judged. */
export const progress = defineChecker({
  guarantee: 'progress',
  code: 'pr',
  about: 'operations',
  kind: 'liveness',
  occasional: true,
  summary:
    'without a fault, jobs neither deadlock nor wait for a lease to expire; after one, the next job gets through',
  violation: 'a job got stuck',
  source: 'the module of the operation',
  sees: [],
  start: ({ operation }, { facts, clients }) => ({
    see() {},
    end() {
      if (operation === undefined) return notOffered('it has no `job`')
      const calm = calmPart(facts, operation)
      const found =
        findDeadlock(calm) ?? findStall(calm, operation) ?? judgeRecovery(facts, operation)
      if (found !== undefined) return found
      if (calm.length < facts.length) return untested('no job ran alone, long after the faults')
      if (clients.began() === undefined) return untested('one job at a time')
      if (facts.every(({ kind }) => kind !== 'jobs-over'))
        return inconclusive('the run ended before its jobs', {})
      return held('every job ended', {})
    },
  }),
})
