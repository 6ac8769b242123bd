/** exclusion/effect: the protected store ends up as if the holds had run one after the other. */

import type { FactEvent, FactOf } from '#sim'
import { defineChecker } from './checker.ts'
import type { Finding, Judgement, SharedHistory, Witness } from './checker.ts'
import { grantOf, lifeOf, writeSentMs } from './history.ts'
import { held, untested, violated } from './verdict.ts'
import { countOf, inMs, numeral } from './words.ts'
import { lostCommitIn } from './lost-commit.ts'
import { explainStaleRead } from './stale-read.ts'

type Effect = FactOf<'store-read'> | FactOf<'store-written'>

/** An applied operation and its place in the order of the store. */
interface Applied {
  readonly effect: Effect
  readonly place: number
}

/** Two operations of one hold, with a conflicting operation of another hold between them. */
type Cycle = readonly [Effect, Effect, Effect]

/** Finds the latest operation that does not belong to a given hold. */
interface Latest {
  add(applied: Applied): void
  notOf(hold: string): Applied | undefined
}

const watchLatest = (): Latest => {
  let latest: Applied | undefined
  let ofAnother: Applied | undefined
  return {
    add(applied) {
      if (latest !== undefined && latest.effect.hold !== applied.effect.hold) ofAnother = latest
      latest = applied
    },
    notOf: (hold) => (latest?.effect.hold === hold ? ofAnother : latest),
  }
}

const effectText = (name: string, effect: Effect): string =>
  effect.kind === 'store-read'
    ? `${name} read ${numeral(effect.value)} at ${inMs(effect.atMs)}`
    : `${name} wrote ${numeral(effect.value)} over ${numeral(effect.before)} at ${inMs(effect.atMs)}`

/** What the last operation did to the other hold. */
const harmText = (name: string, other: string, [, between, last]: Cycle): string => {
  if (between.kind === 'store-read')
    return `${name} changed the value again after ${other} had read it.`
  return last.kind === 'store-read'
    ? `${name} read a value that ${other} had changed in the meantime.`
    : `${name} overwrote the value that ${other} had written.`
}

const explain = (history: readonly FactEvent[], cycle: Cycle): Witness => {
  const [first, between, last] = cycle
  const sameClient = first.client === between.client
  const name = sameClient ? first.hold : first.client
  const other = sameClient ? between.hold : between.client
  const sentMs = last.kind === 'store-written' ? writeSentMs(history, last.hold) : undefined
  const late = sentMs !== undefined && sentMs < between.atMs ? `, sent at ${inMs(sentMs)}` : ''
  return {
    events: [first, between, last],
    proof: [
      ...lifeOf(history, first.client, first.hold, last),
      grantOf(history, between.client, between.hold),
      `${effectText(name, first)}, and ${effectText(other, between)}.`,
      `Then ${effectText(name, last)}${late}, so neither hold came entirely before the other.`,
      harmText(name, other, cycle),
    ],
  }
}

const checkEffect = ({ facts, holds: contention }: SharedHistory): Judgement => {
  const firstOf = new Map<string, Applied>()
  const firstWriteOf = new Map<string, Applied>()
  const operations = watchLatest()
  const writes = watchLatest()
  let applied = 0
  let refused = 0
  let refusedWrites = 0
  let violations = 0
  let first: Cycle | undefined
  let stale: FactOf<'stale-read'> | undefined
  let isReset = false

  /** Two operations conflict if one is a write. So the one in the middle must be a write, or both of the others. */
  const cycleEndingWith = (effect: Effect): Cycle | undefined => {
    const { hold } = effect
    const start = firstOf.get(hold)
    if (start === undefined) return undefined
    const write = writes.notOf(hold)
    if (write !== undefined && write.place > start.place) {
      return [start.effect, write.effect, effect]
    }
    if (effect.kind === 'store-read') return undefined
    const startWrite = firstWriteOf.get(hold)
    const operation = operations.notOf(hold)
    if (startWrite === undefined || operation === undefined) return undefined
    return operation.place > startWrite.place
      ? [startWrite.effect, operation.effect, effect]
      : undefined
  }

  const apply = (effect: Effect): void => {
    const cycle = cycleEndingWith(effect)
    if (cycle !== undefined) {
      violations++
      first ??= cycle
    }
    const { hold } = effect
    const one: Applied = { effect, place: applied++ }
    if (!firstOf.has(hold)) firstOf.set(hold, one)
    operations.add(one)
    if (effect.kind === 'store-read') return
    if (!firstWriteOf.has(hold)) firstWriteOf.set(hold, one)
    writes.add(one)
  }

  const conclude = (): Finding => {
    const measures = { violations, effects: applied, refused }
    const seen = `${countOf(applied, 'operation')} of ${countOf(firstOf.size, 'hold')} applied by the store, ${numeral(refused)} refused`
    if (first !== undefined) {
      return violated(
        `${seen}; ${numeral(violations)} came after another hold had interfered`,
        measures,
        explain(facts, first),
      )
    }
    if (stale !== undefined)
      return violated(
        `${seen}; a holder read an old value`,
        measures,
        explainStaleRead(facts, stale),
      )
    const lost = isReset ? lostCommitIn(facts) : undefined
    if (lost !== undefined)
      return violated(`${seen}; a commit was lost`, { ...measures, violations: 1 }, lost)
    if (firstWriteOf.size === 0) {
      const why = refusedWrites > 0 ? 'every write was refused' : 'no client wrote'
      return untested(`${seen}: ${why}`, measures)
    }
    if (firstOf.size < 2) return untested(`${seen}: there was only one hold`, measures)
    if (contention.began() === undefined) {
      return untested(`${seen}, but no two holds competed`, measures)
    }
    return held(`${seen}, as if the holds had run one after the other`, measures)
  }

  return {
    see(event) {
      switch (event.kind) {
        case 'store-read':
        case 'store-written':
          apply(event)
          break
        case 'stale-read':
          violations++
          stale ??= event
          break
        case 'store-reset':
          isReset = true
          break
        case 'store-refused':
          refused++
          if (event.operation === 'write') refusedWrites++
          break
        default:
      }
    },
    end: conclude,
  }
}

/**
 * The operations that the store applied must be conflict-serializable by hold: two operations of different holds conflict if
 * one is a write, and the order of conflicting operations must not form a cycle. With one protected register every
 * cycle contains a shortest one, of two holds: x < y < z, where x and z belong to one hold, y to another, and y conflicts with
 * both. Holds count, not clients: a client that has restarted after a crash is a new holder. A refused operation has no effect and
 * does not count. This does not depend on belief: a late write can violate it although no other client believed that it held the lock,
 * and it can hold although two did, if the store refuses stale writes. `violations` is the number of operations that closed a cycle.
 * Work in a transaction also violates it if it fails because its snapshot is older than the commit of an earlier holder,
 * or if it builds on a database that has lost an acknowledged commit.
 */
export const exclusionEffect = defineChecker({
  guarantee: 'exclusion/effect',
  code: 'ef',
  kind: 'safety',
  summary:
    'holders do not interfere at the store: the result is as if they had run one after the other',
  violation: 'two clients’ reads and writes interleaved',
  source:
    'Bernstein, Hadzilacos, Goodman, Concurrency Control and Recovery in Database Systems (1987), chapter 2: conflict-serializability; Martin Kleppmann, How to do distributed locking (2016)',
  fencingHelps: true,
  sees: ['store-read', 'store-written', 'store-refused', 'stale-read', 'store-reset'],
  start: (_header, history) => checkEffect(history),
})
