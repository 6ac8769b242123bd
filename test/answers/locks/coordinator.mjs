// A coordinator with a queue: first in, first out, or (the mistake) last in, first out.
import { defineAlgorithm, defineService, ok } from 'locksim'
const coordinated = (name, next, more) => {
  const coordinator = defineService({
    name: 'coordinator',
    summary: name,
    sources: ['textbook'],
    nodeName: 'coordinator',
    clock: 'monotonic',
    options: {},
    create: () => ({ holder: undefined, queue: [] }),
    step(s, input, nowMs, out) {
      if (input.kind !== 'request') return
      if (input.body.op === 'acquire') s.queue.push(input)
      else {
        s.holder = undefined
        out.reply(input, ok(true))
      }
      if (!s.holder && s.queue.length > 0) out.reply((s.holder = s.queue[next]()), ok(true))
    },
    wakeAtMs: () => Infinity,
    client: ([port]) => port,
    view: (s) => s,
  })
  return defineAlgorithm({
    name,
    summary: name,
    sources: ['textbook'],
    parameters: {},
    needs: { coordinator: { service: coordinator, servers: 1 } },
    claims: [{ guarantee: 'starvation', from: 'textbook' }],
    gives: () => ({ token: false, validity: false }),
    leaseMs: () => Infinity,
    *acquire(me) {
      return (yield* me.services.coordinator.call({ op: 'acquire' }, Infinity)).ok ? {} : undefined
    },
    *release(me) {
      return (yield* me.services.coordinator.call({ op: 'release' }, Infinity), 'ok')
    },
    holders({ coordinator: [{ data }] }) {
      return data.holder ? [data.holder.origin] : []
    },
    ...more,
  })
}

export const fifo = coordinated('fifo', 'shift')
export const lifo = coordinated('lifo', 'pop')
export const lifoUnclaimed = coordinated('lifo-unclaimed', 'pop', { claims: [] })

const withInvariant = (name, holds) =>
  coordinated(name, 'shift', { invariant: ({ coordinator: [{ data }] }) => holds(data) })
export const shortQueue = withInvariant(
  'short-queue',
  ({ queue }) => queue.length < 3 || `${queue.length} clients wait`,
)
export const neverIdle = withInvariant(
  'never-idle',
  ({ queue, holder }) => queue.length === 0 || holder !== undefined,
)
export const asserting = withInvariant('asserting', ({ queue }) => {
  if (queue.length > 0) throw new Error('a client waits')
})
export const mistyped = withInvariant('mistyped', ({ waiting }) => waiting.length < 3)
export const counting = withInvariant('counting', ({ queue }) => queue.length)

const CLAIMS = ['fairness', 'fencing', 'exclusion/validity', 'reentrancy', 'invariant', 'agreement']
export const boasting = coordinated('boasting', 'shift', {
  claims: CLAIMS.map((guarantee) => ({ guarantee, from: 'textbook' })),
})
