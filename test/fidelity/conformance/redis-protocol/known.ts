/** Accepted differences between the bytes of the simulated and of the real server. */

import type { Comparison } from '../comparison.ts'
import { Model } from './model.ts'
import { replay } from './replay.ts'
import type { Heard, Recording, Step } from './steps.ts'

const commands = (client: number, ...all: readonly (readonly string[])[]): Step => ({
  client,
  commands: all,
})

export const known: Comparison<readonly Step[], Recording>['known'] = [
  {
    title: 'what a client has sent behind BLPOP, when somebody else’s pipeline wakes it up',
    why: 'Redis first finishes the pipeline. In a simulated network each of its commands arrives by itself.',
    recording: {
      startMs: 1_800_000_003_000,
      steps: [
        { ...commands(1, ['blpop', 'l1', '1'], ['incr', 's1']), heard: [] },
        {
          ...commands(0, ['rpush', 'l1', 'a'], ['get', 's1']),
          heard: [
            { client: 1, text: '*2\r\n$2\r\nl1\r\n$1\r\na\r\n:1\r\n' },
            { client: 0, text: ':1\r\n$-1\r\n' },
          ],
        },
      ],
    },
    matches({ step: index }, { steps }) {
      const step = steps[index]
      const isPipeline = step !== undefined && 'commands' in step && step.commands.length > 1
      return isPipeline && step.heard.some(({ client }) => client !== step.client)
    },
  },
]

/** The model answers these commands as 7.0 does, and Redis 8 with `text`. `rewrite` turns the first answer into the second. */
const changedIn8 = (
  title: string,
  lines: readonly string[],
  text: string,
  rewrite: (text: string) => string,
): (typeof known)[number] => ({
  title,
  why: 'The model names 7.0 as its version, and answers as 7.0 does where both have a command.',
  recording: {
    startMs: 1_800_000_003_000,
    steps: [
      { ...commands(0, ...lines.map((line) => line.split(' '))), heard: [{ client: 0, text }] },
    ],
  },
  matches: ({ real, model }) =>
    JSON.stringify(real) ===
    JSON.stringify((model as Heard[]).map((one) => ({ ...one, text: rewrite(one.text) }))),
})

const textIn = (heard: unknown): string => (heard as Heard[]).map(({ text }) => text).join('')

/** After these steps the clock is where it was, and keys in their last ms are gone. */
const THERE_AND_BACK = [1, -1].map((passMs) => ({ passMs, heard: [] }))

export const knownOf8: typeof known = [
  {
    title: 'an expired hash field that Redis has not deleted yet',
    why: 'HSET, HDEL, HEXPIRE, HLEN and EXISTS see it until the background task deletes it. The model deletes it at once.',
    recording: {
      startMs: 1_800_000_003_000,
      steps: [
        {
          ...commands(
            0,
            ...['1500', '500'].map((ms) => `hsetex h1 PX ${ms} FIELDS 1 a 1`.split(' ')),
          ),
          heard: [{ client: 0, text: ':1\r\n:1\r\n' }],
        },
        { passMs: 701, heard: [] },
        { ...commands(0, ['hset', 'h1', 'a', '2']), heard: [{ client: 0, text: ':0\r\n' }] },
      ],
    },
    // The model agrees if the last time has not passed.
    matches({ step, real }, { startMs, steps }) {
      const played = steps.slice(0, step + 1)
      const last = played.findLastIndex((one) => 'passMs' in one)
      const counts = /"(?:hset|hdel|hp?expire(?:at)?|hlen|exists)","h\d"/.test(
        JSON.stringify(steps[step]),
      )
      if (last < 0 || !counts || !JSON.stringify(played).includes('"FIELDS"')) return false
      const model = new Model(startMs)
      return (
        textIn(
          played
            .toSpliced(last, 1)
            .map((one) => model.take(one))
            .at(-1),
        ) === textIn(real)
      )
    },
  },
  {
    title: 'a key in the last millisecond of its TTL',
    why: 'Redis 8 deletes it if its background task runs in that millisecond. The model keeps it, as 7.0 does.',
    recording: {
      startMs: 1_800_000_003_000,
      steps: [
        {
          ...commands(0, ['set', 's1', 'a', 'PX', '1000']),
          heard: [{ client: 0, text: '+OK\r\n' }],
        },
        { passMs: 1_000, heard: [] },
        { ...commands(0, ['get', 's1']), heard: [{ client: 0, text: '$-1\r\n' }] },
      ],
    },
    matches: ({ step }, { startMs, steps }) =>
      steps.slice(0, step).some(
        (one, index) =>
          'passMs' in one &&
          replay({
            startMs,
            steps: steps.slice(0, step + 1).toSpliced(index + 1, 0, ...THERE_AND_BACK),
          }) === undefined,
      ),
  },
  {
    title: 'a blocked XREAD, when the new entries of its stream are already deleted',
    why: 'The model answers with an empty list, as 7.0 does. In Redis 8 the client goes on waiting.',
    recording: {
      startMs: 1_800_000_003_000,
      steps: [
        { ...commands(0, ['xread', 'BLOCK', '0', 'STREAMS', 'x1', '$']), heard: [] },
        {
          ...commands(1, ['xadd', 'x1', 'MAXLEN', '0', '1-1', 'a', '1']),
          heard: [{ client: 1, text: '$3\r\n1-1\r\n' }],
        },
      ],
    },
    matches: ({ model }) => /\$2\r\nx\d\r\n\*0\r\n/.test(textIn(model)),
  },
  {
    title: 'which error a write with wrong options gets from a full or read-only server',
    why: 'The model reads the options of the common commands first. The write fails on both.',
    recording: {
      startMs: 1_800_000_003_000,
      steps: [
        { refuses: 'READONLY', heard: [] },
        {
          ...commands(0, ['set', 's1', 'a', 'FOO']),
          heard: [
            { client: 0, text: "-READONLY You can't write against a read only replica.\r\n" },
          ],
        },
      ],
    },
    matches: ({ real, model, step }, { steps }) =>
      /^-(?:READONLY|OOM) .*\r\n$/.test(textIn(real)) &&
      /^-ERR .*\r\n$/.test(textIn(model)) &&
      /"commands":\[\["(?:set|delex|zadd|p?expire(?:at)?)"/.test(JSON.stringify(steps[step])),
  },
  changedIn8(
    'a client gets its own message before the answer to PUBLISH',
    ['client reply skip', 'hello 3', 'subscribe c1', 'publish c1 a'],
    '>3\r\n$9\r\nsubscribe\r\n$2\r\nc1\r\n:1\r\n:1\r\n>3\r\n$7\r\nmessage\r\n$2\r\nc1\r\n$1\r\na\r\n',
    (text) => text.replace(/(>\d\r\n\$\d\r\np?message\r\n[^:]*)(:\d+\r\n)/g, '$2$1'),
  ),
  changedIn8(
    'the digits of a score with a fraction',
    ['zincrby z1 0.1 a'],
    '$3\r\n0.1\r\n',
    (text) =>
      text.replace(
        /(,|\$\d+\r\n)(-?\d+\.\d{12,}(?:e[+-]\d+)?)/g,
        (_, head: string, digits: string) => {
          const shortest = `${Number(digits)}`
          return head === ',' ? `,${shortest}` : `$${shortest.length}\r\n${shortest}`
        },
      ),
  ),
  changedIn8('the wording of two errors', ['nope'], "-ERR unknown command 'nope'\r\n", (text) =>
    text
      .replaceAll(', with args beginning with: \r\n', '\r\n')
      .replaceAll(
        'XREAD list of streams: for each stream key an ID or',
        "'xread' list of streams: for each stream key an ID, '+', or",
      ),
  ),
]
