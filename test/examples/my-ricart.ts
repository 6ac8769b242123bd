/** The example of docs/guides/peers.md. */

import { definePeers } from 'locksim'

type Message = { op: 'request'; ts: number } | { op: 'reply' }

export const myRicart = definePeers({
  name: 'my-ricart',
  tolerates: ['reorder'],

  init: () => ({ highest: 0, ts: 0, asks: false, missing: 0, deferred: [] as number[] }),

  request(state, peer) {
    state.asks = true
    state.ts = state.highest + 1
    state.missing = peer.n - 1
    for (const other of peer.others) peer.send(other, { op: 'request', ts: state.ts })
  },

  release(state, peer) {
    state.asks = false
    for (const other of state.deferred) peer.send(other, { op: 'reply' })
    state.deferred = []
  },

  receive(state, peer, from, message: Message) {
    if (message.op === 'reply') {
      if (--state.missing === 0) peer.enter()
      return
    }
    state.highest = Math.max(state.highest, message.ts)
    const isFirst = state.ts < message.ts || (state.ts === message.ts && peer.id < from)
    if (state.asks && isFirst) state.deferred.push(from)
    else peer.send(from, { op: 'reply' })
  },
})
