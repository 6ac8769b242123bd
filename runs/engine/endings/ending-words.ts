/** Defects and known limitations in plain words, for sentences that are about no single run. */

import type { PeerFault } from '#algorithms'
import type { EndingName } from './endings.ts'

const WORDS: Readonly<Record<EndingName, string>> = {
  'without-lock': 'a client works without the lock',
  'ends-other': 'a request ends a lock that is not its own',
  'renews-other': 'a request renews a lock that is not its own',
  'not-renewed': 'a holder loses the lock during its work',
  'stops-early': 'the lock is given up too early after SIGTERM',
  'not-released': 'the lock stays after its client has left',
  'never-expires': 'the lock of a dead client does not end',
  'granted-twice': 'two clients get the lock at once',
  'same-token': 'two holders get the same fencing token',
  'nobody-gets-it': 'waiting clients do not get the free lock',
  'runs-twice': 'due work runs twice',
  'misses-run': 'due work is missed',
  'lasts-too-long': 'the lock lasts beyond the next due time',
  'never-told': 'a holder is not told that it has lost the lock',
  'token-order': 'a later holder gets a lower fencing token',
  'late-validity': 'a holder counts on a lease that has expired',
  'client-clock': 'the clock of a client ends a lease early',
  'early-release': 'the lock is released before the commit',
  'work-hangs': 'the work of a holder hangs',
  'stale-snapshot': 'a holder reads data from before its lock',
  'ends-process': 'the lock ends its own process',
  'never-returns': 'a release never returns',
  starves: 'a client keeps asking, and never gets the lock',
  'breaks-invariant': 'the data of the servers violate the invariant',
  'enters-unasked': 'a node enters although it does not wait for the lock',
  'handler-throws': 'a handler throws an error',
  race: 'the jobs go wrong although nothing fails',
  interrupted: 'the jobs go wrong after a broken connection or a crash',
  repeated: 'a fault makes due work run twice',
  missed: 'a fault makes all clients miss due work',
  'long-work': 'a job takes longer than the lease',
  late: 'a client or its request is held up for long',
  connection: 'the connection of the holder breaks',
  'cut-off': 'the holder cannot reach the servers',
  forgets: 'a server loses its data',
  evicted: 'Redis evicts keys',
  failover: 'a replica is promoted',
  clock: 'a clock jumps or is wrong',
  stuck: 'a dead connection seems to be alive',
  cancelled: 'an unlock is cancelled',
  unfair: 'other clients keep getting the lock first',
  reordered: 'messages are reordered',
  duplicated: 'a message is duplicated',
  lost: 'a message is lost',
  crashed: 'a node crashes',
  setting: 'the servers run with a special setting',
}

/** A record of a later version may have a name that this one does not know. */
export const endingWords = (name: string): string =>
  Object.hasOwn(WORDS, name) ? WORDS[name as EndingName] : name

/** For each fault that peers may not tolerate: the limit that it brings, and what they assume instead. */
export const ASSUMPTIONS = {
  reorder: { limit: 'reordered', words: 'ordered channels' },
  duplicate: { limit: 'duplicated', words: 'that each message arrives only once' },
  lose: { limit: 'lost', words: 'reliable channels' },
  crash: { limit: 'crashed', words: 'that all nodes stay up' },
} as const satisfies Record<PeerFault, { limit: EndingName; words: string }>
