/** The protocol of Redis, byte by byte: the requests of client libraries, and the replies in RESP2 and RESP3. */

import { CLOCK_NEEDS } from '../clock.ts'
import { defineComparison } from '../comparison.ts'
import type { Comparison, Covered } from '../comparison.ts'
import { programFile } from '../installation.ts'
import { subjects } from './draw.ts'
import { subjectsOf8 } from './draw-for-8.ts'
import { examples } from './examples.ts'
import { examplesOf8 } from './examples-of-8.ts'
import { known, knownOf8 } from './known.ts'
import { replay } from './replay.ts'
import { start } from './server.ts'
import type { Recording, Step } from './steps.ts'

/** Each command, with the protocol version of its connection. */
function* covers({ steps }: Recording): Iterable<Covered> {
  const versions = new Map<number, string>()
  for (const step of steps) {
    if (!('commands' in step)) continue
    for (const [name = '', first] of step.commands) {
      const command = name.toLowerCase()
      if (command === 'hello' && first !== undefined) versions.set(step.client, `RESP${first}`)
      if (/^[a-z]+$/.test(command) && command !== 'nope') {
        yield [command, versions.get(step.client) === 'RESP3' ? 'RESP3' : 'RESP2']
      }
    }
  }
}

/** Compares the simulated server with Redis in its default configuration. */
const WITH_7: Comparison<readonly Step[], Recording> = {
  name: 'redis-protocol',
  server: 'Redis 7.0, byte by byte',
  needs: { 'redis-server': 'redis-server', ...CLOCK_NEEDS },
  subjects,
  examples,
  lanes: 2,
  known,
  mistakes: [
    {
      fault: 'an empty answer to BLPOP is one of GET',
      file: 'sim/wire/redis/protocol/resp.ts',
      find: "version === 3 ? '_\\r\\n' : '*-1\\r\\n'",
      replace: "version === 3 ? '_\\r\\n' : '$-1\\r\\n'",
    },
    {
      fault: 'a command that is refused does not end its transaction',
      file: 'sim/services/redis/transactions.ts',
      find: 'transaction.isBroken = true',
      replace: 'transaction.isBroken = false',
    },
    {
      fault: 'the nodes of a stream have no limit in bytes',
      file: 'sim/services/redis/streams/stream-nodes.ts',
      find: 'const NODE_BYTES_MAX = 4_096',
      replace: 'const NODE_BYTES_MAX = Infinity',
    },
  ],
  start,
  replay,
  lines: ({ steps }) => steps.map((step) => JSON.stringify(step)),
  covers,
}

export const redisProtocol = defineComparison(WITH_7)

export const redis8Protocol = defineComparison<readonly Step[], Recording>({
  ...WITH_7,
  name: 'redis-8-protocol',
  server: 'Redis 8, byte by byte',
  needs: { 'redis-server 8': { condaForge: 'redis-server=8.8' }, ...CLOCK_NEEDS },
  subjects: { ...subjects, ...subjectsOf8 },
  examples: examplesOf8,
  known: [...known, ...knownOf8],
  mistakes: [
    {
      fault: 'HEXPIRE cannot prolong a field',
      file: 'sim/services/redis/hashes.ts',
      find: 'fieldOf(field, one.value, atMs)',
      replace: 'fieldOf(field, one.value, Math.min(atMs, oldMs))',
    },
  ],
  start: () => start(programFile('redis-server 8')),
})
