/** ZooKeeper, one server and an ensemble of three: sessions, nodes, watches, and the effects of a failover. */

import { defineComparison } from '../comparison.ts'
import type { Covered, RealServer } from '../comparison.ts'
import { Batches } from './batches.ts'
import { ensembleExamples, examples } from './examples.ts'
import { Play } from './play.ts'
import { replay } from './replay.ts'
import { Ensemble, NEEDS } from './servers.ts'
import { containers, failover, nodes, sessions, timeoutOf, transactions, watches } from './steps.ts'
import type { RecordedStep, Step } from './steps.ts'

/** A JVM that has just started is too slow for short sessions. */
const WARM_UP_SEQUENCES = 300
const WARM_UP: readonly Step[] = Array.from({ length: 10 }, (_, index) => ({
  client: index % 3,
  asks: ['create -e /a', 'get -w /a', 'delete /a'],
}))

/** Sequences with the same faults can be played together. */
const faultsOf = (sequence: readonly Step[]): string =>
  sequence.map((step) => ('fault' in step ? `${step.fault} ` : '')).join('')

const start = async (
  size: number,
  lanes: number,
): Promise<RealServer<readonly Step[], readonly RecordedStep[]>> => {
  const ensemble = await Ensemble.start(size)
  const batches = new Batches(async () => ensemble.settle())
  let sequences = 0
  const play = async (sequence: readonly Step[]): Promise<readonly RecordedStep[]> => {
    const party = await batches.enter(faultsOf(sequence))
    try {
      const base = `/sequence-${++sequences}-`
      return await new Play(ensemble, party, base, timeoutOf(sequence)).run(sequence)
    } finally {
      await batches.leave(party)
    }
  }
  let left = WARM_UP_SEQUENCES
  const warmUp = async (): Promise<void> => {
    while (left-- > 0) await play(WARM_UP)
  }
  await Promise.all(Array.from({ length: lanes }, warmUp))
  return { play, end: async () => ensemble.end() }
}

/** A request without its arguments: `create -e -s`. */
const commandOf = (text: string): string =>
  text.includes(';') ? 'transaction' : text.slice(0, text.indexOf(' /'))

/** What a step covers: each request by its answer, and events that clients receive. */
function* covers(recording: readonly RecordedStep[]): Iterable<Covered> {
  let when = 'no fault'
  for (const step of recording) {
    if ('fault' in step) when = step.fault === 'none' ? 'after a fault' : step.fault
    for (const [client, heard] of Object.entries(step.heard)) {
      const isAsked = 'asks' in step && Number(client) === step.client
      const asks = isAsked ? [...step.asks] : []
      const action = 'does' in step ? step.does : 'event'
      for (const item of heard) {
        if (typeof item === 'string') yield [action, when, item.replace(/ .*/, '')]
        else {
          const command = commandOf(asks.shift() ?? 'late request /')
          const isRefused = item !== null && typeof item === 'object' && 'error' in item
          yield [command, when, isRefused ? String(item.error) : item === null ? 'absent' : 'ok']
        }
      }
    }
  }
}

const lineOf = ({ atMs, syncsMs, heard, ...step }: RecordedStep): string => {
  const name = (client: number | string): string => `client ${Number(client) + 1}`
  const what =
    'asks' in step
      ? `${name(step.client)}: ${step.asks.join(' | ')}`
      : 'client' in step
        ? `${name(step.client)}: ${[step.does, step.to, step.late].join(' ')}`
        : Object.values(step).join(' ')
  const answers = Object.entries(heard).map(
    ([client, items]) => `${name(client)} hears ${JSON.stringify(items).slice(1, -1)}`,
  )
  return `${atMs} to ${syncsMs.at(-1)} ms, ${[what, ...answers].join('; ')}`
}

const lanes = 32

const shared = {
  needs: NEEDS,
  lanes,
  known: [],
  lines: (recording: readonly RecordedStep[]) => recording.map(lineOf),
  covers,
} as const

/** Compares the model with one server. */
export const zookeeper = defineComparison<readonly Step[], readonly RecordedStep[]>({
  ...shared,
  name: 'zookeeper',
  server: 'ZooKeeper 3.8, one server',
  subjects: { nodes, watches, sessions, transactions, containers },
  examples,
  mistakes: [
    {
      fault: 'a sequential node gets a number that was used before',
      file: 'sim/services/zookeeper/tree.ts',
      find: 'sequenceSuffix(parent.created)',
      replace: 'sequenceSuffix(parent.children.size)',
    },
    {
      fault: 'a session expires although its client is heard of',
      file: 'sim/services/zookeeper/sessions.ts',
      find: 'tracked.expiresAtMs = expiresAtMs',
      replace: 'void 0',
    },
  ],
  start: async () => start(1, lanes),
  replay: (recording) => replay(1, recording),
})

/** Compares the model with an ensemble. */
export const zookeeperEnsemble = defineComparison<readonly Step[], readonly RecordedStep[]>({
  ...shared,
  name: 'zookeeper-ensemble',
  server: 'ZooKeeper 3.8, an ensemble of three',
  subjects: { watches, sessions, failover },
  examples: ensembleExamples,
  mistakes: [
    {
      fault: 'a late request is carried out although its session has moved to another server',
      file: 'sim/services/zookeeper/sessions.ts',
      find: 'return tracked.owner === server',
      replace: 'return true',
    },
    {
      fault: 'a leader commits what no other server has',
      file: 'sim/services/zookeeper/replicate.ts',
      find: 'const majority = majorityOf(state.size)',
      replace: 'const majority = 1',
    },
    {
      fault: 'a server that is behind takes a client back in time',
      file: 'sim/services/zookeeper/requests.ts',
      find: 'body.lastZxid > state.tree.zxid',
      replace: 'false',
    },
  ],
  start: async () => start(3, lanes),
  replay: (recording) => replay(3, recording),
})
