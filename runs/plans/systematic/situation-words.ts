/** The roots and moves of the search in words. Only comparisons need them, so the core does not load this file. */

import type { Situation } from './situation.ts'

/** What a root adds to the words of a move. */
const ROOTS = {
  alone: '',
  'at once': 'while several clients ask at once',
  waiter: 'while another client holds the lock',
  rivals: 'while several clients wait',
  heir: 'after a holder has died',
  heirs: 'after a holder has died, with two clients waiting',
  overdue: 'while a holder outstays its lease',
  lag: 'while a replica lags',
  'split vote': 'after a split vote',
  readers: 'with readers and writers',
  permits: 'with several holders',
  'one process': 'with two jobs in one process',
  crowd: 'with many jobs in one process',
  'many holds': 'after many holds of one process',
  brief: 'with very short work',
  first: '',
  single: 'with a single client',
  refused: 'in a client that asks second',
  later: 'at a later due time',
  skipped: 'after an outage has skipped a due time',
} as const

export type RootName = keyof typeof ROOTS

/** The request at which a move applies. */
const PHASES = {
  acquire: 'a request of acquire',
  granted: 'a request of acquire that follows the grant',
  work: 'a request during the work',
  renewal: 'a background request of the holder',
  release: 'a request of release',
  idle: 'a request between two holds',
  job: 'a request of a background process',
  hold: '',
  end: '',
} as const

export type SituationPhase = keyof typeof PHASES

/** What happens in each move, or in each of its variants. `%` stands for the request. */
const MOVES = {
  crash: 'a client crashes after %',
  pause: 'a process is paused after %',
  'short-pause': 'a client is paused for part of its lease after %',
  lost: { everywhere: '% is lost on the way to every server', '': '% is lost' },
  'reply-lost': 'the reply to % is lost',
  late: '% is delayed for longer than the lease',
  'reply-slow': 'the reply to % is slow',
  'reply-late': 'the reply to % is delayed for longer than the lease',
  restart: 'a short restart interrupts %',
  outage: 'an outage interrupts %',
  'long-outage': 'a long outage interrupts %',
  'empty-restart': 'the servers restart after %',
  refused: '% gets an error',
  idle: '% fails and its client does not ask again',
  alone: '% fails and only its client asks again',
  recovers: '% fails and the client then works for long',
  'then-long': {
    'reply-lost': 'the reply to % is lost and the client later works for long',
    outage: 'an outage interrupts % and the client later works for long',
    frozen: 'a client works for long after it has lost the lock in a pause',
    'cut-off': 'a client works for long after it has lost the lock in a partition',
    'lost again': 'a client loses the lock for the second time',
    'lost later': 'the holder is cut off some time after it has had to reconnect',
    lost: '% is lost and the client later works for long',
    reconnects: 'a client works for long after it has had to reconnect',
  },
  race: 'another client acts just before %',
  joins: 'another client asks together with %',
  stall: '% stalls in the database',
  'later-stall': '% stalls in the database',
  'work-ends': 'the work of the holder ends right beside %',
  overtaken: 'a release overtakes %',
  slow: '% arrives after a later one',
  'gives-up': 'a waiter gives up',
  'leaves-queue': {
    dies: 'a waiter dies in the middle of the queue',
    'gives up': 'a waiter in the middle of the queue gives up',
  },
  'next-job': 'another job of the process asks during %',
  'own-race': {
    request: 'a client goes on while % is still under way',
    reply: 'a client goes on before it has the reply to %',
  },
  'over-edge': 'a pause beside % lasts until the next due time',
  'late-tick': 'a tick is handled only around the next due time',
  'until-edge': 'the work ends at the next due time',
  long: 'the work is long',
  'too-long': 'the work outlasts the lease',
  endless: 'the work takes days',
  throws: { refused: 'the work throws and the release gets an error', '': 'the work throws' },
  'throws-often': 'the work throws again and again',
  tie: 'two clients ask in the same instant',
  'wrong-clock': 'the clock of a client is wrong',
  'power-loss': 'the machine of the holder loses power',
  frozen: 'the holder is paused for longer than its lease',
  'cut-off': {
    careful: 'a holder that checks its validity is cut off',
    '': 'the holder is cut off',
  },
  reconnects: 'the holder has to reconnect',
  SIGTERM: 'the holder gets SIGTERM',
  errors: 'the servers keep answering with an error',
  down: 'the servers are down for long',
  'host-error': 'a call of the work gets an HTTP error',
  limit: {
    restart: 'servers restart during a hold',
    'lost data': 'a server loses its data during a hold',
    jump: 'the clock of a server jumps during a hold',
    eviction: 'Redis evicts keys during a hold',
    pooler: 'a pooler shares the connections',
    promotion: 'a replica is promoted during a hold',
    'two leaders': 'an old leader goes on after a failover',
    suspend: 'the machine of the holder is suspended',
    write: 'a write of the holder is delayed',
    partition: 'the holder is cut off',
    disk: 'the disk of a server stalls during a hold',
    'power loss': 'a server loses power before it answers %',
  },
  'after-expiry': 'a client asks after all leases have expired',
  'again-now': 'the same client asks again at once',
  'again-later': 'the same client asks again later',
  'after-timeouts': 'the same client asks again after days',
  'again-often': 'the same client asks a dozen times',
  'same-tick': 'the same client asks again in the tick of its release',
} as const

export type MoveName = keyof typeof MOVES

/** The variants that only some of the servers meet. */
const SHARES: readonly unknown[] = ['minority', 'majority']

/** The beginning of a sentence: `when the holder is cut off`. */
export const situationWords = ({ root, move }: Situation): string => {
  if (move === undefined) return ROOTS[root]
  const { name, variant = '', phase } = move
  const all: string | Readonly<Record<string, string>> = MOVES[name]
  const [, words = name] =
    typeof all === 'string'
      ? [name, all]
      : (Object.entries(all).find(([first]) => String(variant).startsWith(first)) ?? [])
  const share = SHARES.includes(variant) ? ` on a ${variant} of the servers` : ''
  return `when ${words.replace('%', PHASES[phase])}${share} ${ROOTS[root]}`.trim()
}
