/** etcd Election.Resign: after a failed request it forgets that it leads, so nobody deletes the key, and its session keeps it alive (etcd-io/etcd#22123). */

import { defineAlgorithm, duration, etcdFirstOwner, receive, sleep, spawn } from 'locksim'

const election = (name, isRepaired) => {
  function* living(me, ttlMs) {
    const {
      session: own,
      services: { etcd },
    } = me
    if (own.session?.isDone === false) return own.session
    const done = etcd.mailbox()
    const opened = yield* etcd.session({ ttlMs, done })
    if (!opened.ok) return undefined
    function* listen() {
      yield* me.lost(`session done: ${yield* receive(done)}`)
    }
    yield* spawn('session done', listen())
    return (own.session = opened.value)
  }

  return defineAlgorithm({
    name,
    summary: `an election whose Resign is sent ${isRepaired ? 'until it is answered' : 'once'}`,
    sources: ['etcd-io/etcd#22123'],
    claims: [],
    needs: { etcd: 3 },
    parameters: { ttlMs: duration(10_000, 'TTL of the session') },
    gives: () => ({ token: false, validity: false }),
    leaseMs: ({ ttlMs }) => ttlMs,
    holdMaxMs: () => Infinity,

    *open() {
      return { session: undefined }
    },

    /** One attempt: leads if its key is the oldest, else withdraws. */
    *acquire(me, { ttlMs }) {
      const { etcd } = me.services
      const session = yield* living(me, ttlMs)
      if (session === undefined) return undefined
      const prefix = `${me.lock}/`
      const key = `${prefix}${session.lease}`
      const put = yield* etcd.txn({
        compare: [{ key, target: 'createRevision', is: '=', to: 0 }],
        success: [{ op: 'put', key, value: me.name, lease: session.lease }],
        failure: [{ op: 'range', key }],
      })
      if (!put.ok) {
        // The key may be there, and the session would keep it alive.
        if (!isRepaired) return undefined
        const withdraw = { compare: [], success: [{ op: 'delete', key }], failure: [] }
        while (!(yield* etcd.txn(withdraw)).ok) yield* sleep(200)
        return undefined
      }
      const revision = put.value.succeeded
        ? put.value.revision
        : put.value.responses[0][0].createRevision
      const first = yield* etcd.get({ key: prefix, prefix: true, only: 'first-created' })
      if (first.ok && first.value.kvs[0]?.key === key) return { key, revision }
      yield* this.release(me, { key, revision }, { ttlMs })
      return undefined
    },

    *release(me, { key, revision }) {
      for (;;) {
        const resigned = yield* me.services.etcd.txn({
          compare: [{ key, target: 'createRevision', is: '=', to: revision }],
          success: [{ op: 'delete', key }],
          failure: [],
        })
        if (resigned.ok) return resigned.value.succeeded ? 'ok' : 'not-held'
        if (!isRepaired) return 'unknown'
        yield* sleep(200)
      }
    },

    holders: ({ etcd }, lock) => etcdFirstOwner(etcd, `${lock}/`),
  })
}

export const published = election('etcd-resign', false)
export const repaired = election('etcd-resign-repaired', true)
