/** `stop`: somebody asks a process to end. It gets SIGTERM, and SIGKILL if it still runs after a grace period. */

import * as v from 'valibot'
import { quantise } from '../kernel/index.ts'
import {
  common,
  defineFault,
  drawMomentAfter,
  drawMoment,
  milliseconds,
  nodeName,
  pickMs,
  pickOne,
} from './fault.ts'
import { durationWords, whenWords } from './words.ts'

/** The default of `terminationGracePeriodSeconds` in Kubernetes. */
const GRACE_MS = 30_000

const schema = v.strictObject({
  kind: v.literal('stop'),
  /** A client, or a background process of the lock. */
  node: nodeName,
  ...common,
  /** The process is killed if it still runs after this time; 30,000 ms if left out. */
  graceMs: v.optional(milliseconds),
  /** A new process starts this long after the old one has ended; never if left out. */
  restartMs: v.optional(milliseconds),
  /** Real code is the first process of a container: without a handler it ignores SIGTERM, and does not end at once. */
  pid1: v.optional(v.boolean('true or false')),
})

const roleWords = (pid1: boolean | undefined): string => (pid1 === true ? ' as PID 1' : '')

/** A deploy, a scale-down, a drained node, or `docker stop`. */
export const stop = defineFault<v.InferOutput<typeof schema>>({
  kind: 'stop',
  summary:
    'the process gets SIGTERM, and is killed if it still runs after a grace period (deploy, scale-down)',
  schema,
  holdsUp: () => ({ what: 'nothing', endsClient: true }),
  text: ({ node, graceMs = GRACE_MS, pid1 }) =>
    `${node} gets SIGTERM${roleWords(pid1)}, and has ${graceMs} ms to end`,
  past: ({ node, at, graceMs = GRACE_MS, pid1 }) =>
    `${node} got SIGTERM${roleWords(pid1)} ${whenWords(at, node)}, with a grace period of ${durationWords(graceMs)}`,
  noun: () => 'SIGTERM',
  endIsStated: true,
  isSignal: true,
  /** They also have it if the lock reacts to SIGTERM. See docs/real-code/deploys.md. */
  byNameOnly: true,
  calmer: ({ node, at, restartMs }) => ({
    kind: 'crash',
    node,
    at,
    ...(restartMs === undefined ? {} : { forMs: restartMs }),
  }),
  begin(world, { node: name, graceMs = GRACE_MS, restartMs, pid1 }, tookEffect, lastsUntil) {
    const node = world.node(name)
    // The first signal decides when a process is killed.
    if (!node.up || node.process.shutdown?.signal !== undefined) return undefined
    const shutdown = world.shutdownOf(node)
    const { kernel } = world
    const after = (ms: number, fire: () => void): void =>
      kernel.at(kernel.nowMs + quantise(ms), { fire }, 0, undefined)
    tookEffect()
    // Another fault may have begun with this one, and crashed it.
    if (shutdown.isOver) return undefined
    const end = lastsUntil()
    const replace = (): void => {
      const { incarnation } = node
      after(restartMs ?? 0, () => {
        // A crash with its own restart may have come first.
        if (restartMs !== undefined && node.incarnation === incarnation) world.restart(node)
        end()
      })
    }
    after(graceMs, () => shutdown.kill())
    shutdown.begin({ isPid1: pid1 === true, isReplaced: restartMs !== undefined, ended: replace })
    return undefined
  },
  draw(stream, targets) {
    const { clients, clientAims, leaseMs } = targets
    const node = pickOne(stream, clients)
    // A signal matters most early in the work.
    const isEarly = (clientAims?.includes('granted') ?? true) && stream.pick(2) === 0
    const at = isEarly
      ? drawMomentAfter(stream, { node, event: 'granted' }, [1], [0, leaseMs / 4, leaseMs])
      : drawMoment(stream, targets, node)
    return {
      kind: 'stop',
      node,
      at,
      // A process that is killed within its lease can hardly do more harm than a crash.
      graceMs:
        stream.pick(4) === 0 ? pickMs(stream, 1, leaseMs) : pickMs(stream, leaseMs, leaseMs * 4),
      ...(stream.pick(4) === 0 ? {} : { restartMs: pickMs(stream, 1, leaseMs) }),
      ...(stream.pick(3) === 0 ? { pid1: true } : {}),
    }
  },
})
