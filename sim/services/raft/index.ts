/** A small Raft for services that are replicated state machines. `machine.ts` has the interface for such a service. */

// The members of a group are fixed, and its log is never compacted. ZooKeeper does not use this,
// because its broadcast is another protocol.

export type { Asked, Machine, PeerMessage, Proposal, Replica } from './machine.ts'
export { createReplica, replicaWakeAtMs, stepReplica } from './replica.ts'
export {
  abandon,
  answer,
  forward,
  pass,
  propose,
  readLatest,
  submit,
  takePending,
} from './requests.ts'
export { leaderOf } from './state.ts'
export { writtenBy } from './disk.ts'
