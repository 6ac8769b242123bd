/** The start of a member that has lost its data: it asks its peers whether the cluster knows it, and exits if so. */

// bootstrapNewClusterNoWAL in bootstrap.go, and isMemberBootstrapped in cluster_util.go. A real member
// skips a peer that refuses the connection at once; here such a peer costs the timeout, too.

import { refused } from '../../kernel/index.ts'
import { replicaWakeAtMs, stepReplica } from '../raft/index.ts'
import type { PeerMessage } from '../raft/index.ts'
import type { Input, Outbox } from '../service.ts'
import type { AskedPeer, EtcdState } from './machine.ts'
import type { Body, Command } from './protocol.ts'

/** `GET /members`, and whether the answer lists client URLs for the member that has asked. */
type MembersMessage =
  | { readonly op: 'members' }
  | { readonly op: 'member-list'; readonly isListed: boolean }

type MemberInput = Input<Body, PeerMessage<Body, Command> | MembersMessage>

/** How long a member waits for each peer (BootstrapTimeoutEffective in config.go). */
const BOOTSTRAP_TIMEOUT_MS = 1_000

const NOT_LISTENING = refused('connection refused')

const isForRaft = (input: MemberInput): input is Input<Body, PeerMessage<Body, Command>> =>
  input.kind !== 'peer' || (input.body.op !== 'members' && input.body.op !== 'member-list')

const start = (state: EtcdState, nowMs: number, out: Outbox): void => {
  state.data.bootstrap = 'started-empty'
  stepReplica(state, { kind: 'restart' }, nowMs, out)
}

/** Asks the next peer after this one. If none is left, the member takes the cluster for a new one. */
const askAfter = (state: EtcdState, last: number, nowMs: number, out: Outbox): void => {
  const { index, size } = state.raft
  const peer = last + 1 === index ? last + 2 : last + 1
  if (peer >= size) return start(state, nowMs, out)
  state.data.bootstrap = { peer, untilMs: nowMs + BOOTSTRAP_TIMEOUT_MS }
  out.peer(peer, { op: 'members' } satisfies MembersMessage)
}

/** Until it has started, a member serves neither clients nor peers. The first answer decides. */
const stepAsking = (
  state: EtcdState,
  { peer, untilMs }: AskedPeer,
  input: MemberInput,
  nowMs: number,
  out: Outbox,
): void => {
  if (input.kind === 'request') out.reply(input, NOT_LISTENING)
  else if (input.kind === 'tick' && nowMs >= untilMs) askAfter(state, peer, nowMs, out)
  else if (input.kind === 'crash') state.data.bootstrap = 'empty'
  else if (input.kind === 'peer' && input.from === peer && input.body.op === 'member-list') {
    if (!input.body.isListed) return start(state, nowMs, out)
    state.data.bootstrap = 'empty'
    out.exit?.('it has no data, but "has already been bootstrapped"')
  }
}

/** Handles one input: the `step` of the service. */
export const stepMember = (
  state: EtcdState,
  input: MemberInput,
  nowMs: number,
  out: Outbox,
): void => {
  const { data } = state
  // A server that restarts without having crashed is a new one, whose disk was lost.
  if (input.kind === 'restart' && state.up && data.options.bootstrapCheck && state.raft.size > 1) {
    // Raft forgets its term, and then stays down until the check is over.
    stepReplica(state, input, nowMs, out)
    stepReplica(state, { kind: 'crash' }, nowMs, out)
    data.bootstrap = 'empty'
  }
  const { bootstrap } = data
  if (typeof bootstrap === 'object') stepAsking(state, bootstrap, input, nowMs, out)
  else if (bootstrap === 'empty') {
    if (input.kind === 'restart') askAfter(state, -1, nowMs, out)
    else if (input.kind === 'request') out.reply(input, NOT_LISTENING)
  } else if (isForRaft(input)) stepReplica(state, input, nowMs, out)
  else if (input.kind === 'peer' && input.body.op === 'members') {
    // Client URLs are published through the log, so a member that has started empty knows none until it has caught up.
    const isListed = bootstrap === 'done' || state.applied > 0
    out.peer(input.from, { op: 'member-list', isListed } satisfies MembersMessage)
  }
}

/** The `wakeAtMs` of the service. */
export const memberWakeAtMs = (state: EtcdState): number => {
  const { bootstrap } = state.data
  return typeof bootstrap === 'object' ? bootstrap.untilMs : replicaWakeAtMs(state)
}
