/** PostgreSQL and MariaDB: row locks, transactions, and locks by name. */

import type { Flavour } from '../../../../sim/services/sql/statements.ts'
import { defineComparison } from '../comparison.ts'
import type { Comparison, RealServer } from '../comparison.ts'
import type { Database } from './database.ts'
import { pooledSubjects, subjects } from './draw.ts'
import { examples } from './examples.ts'
import { knownOfMariadb } from './known.ts'
import { mariadbDatabase } from './mariadb.ts'
import { mistakes } from './mistakes.ts'
import { Lane } from './play.ts'
import type { RecordedStep, Recording } from './play.ts'
import { BACKENDS, pgbouncerDatabase } from './pgbouncer.ts'
import {
  DEADLOCK_TIMEOUT_MS,
  POSTGRES_FOLDER,
  postgresDatabase,
  startPostgres,
} from './postgres.ts'
import { nameOf, replay, sortOf } from './replay.ts'
import { TABLE } from './steps.ts'
import type { Sequence } from './steps.ts'
import { textOf } from './text.ts'

const NAMES = ['A', 'B', 'C']

/** `250 ms  A: commit → A ok, B 1`. */
const lineOf = (flavour: Flavour, indexed: boolean, step: RecordedStep): string => {
  const place = { flavour, indexed, table: TABLE, number: 1 }
  const answers = Object.entries(step.answers).map(
    ([client, answer]) => `${NAMES[Number(client)]} ${answer}`,
  )
  let words = 'time passes'
  if ('closes' in step) words = `${NAMES[step.closes]} dies`
  else if ('requests' in step) {
    const texts = step.requests.map(({ client, statements }) => {
      const text = statements.map((statement) => textOf(statement, place)).join('; ')
      return `${NAMES[client]}: ${text}`
    })
    words = texts.join(' | at the same time ')
  }
  return `${step.atMs.toFixed(0).padStart(5)} ms  ${words}${answers.length > 0 ? `  → ${answers.join(', ')}` : ''}`
}

const linesOf = (flavour: Flavour, { steps, ...setting }: Recording): readonly string[] =>
  steps.map((step, index) => {
    const line = lineOf(flavour, setting.indexed, step)
    return index === 0 ? `${JSON.stringify(setting)}\n    ${line}` : line
  })

const playingOn = (database: Database): RealServer<Sequence, Recording> => {
  const lanes = new Map<number, Lane>()
  return {
    play(sequence, { lane: number, alone }) {
      const lane = lanes.get(number) ?? new Lane(database, number)
      lanes.set(number, lane)
      return lane.play(sequence, alone)
    },
    async end() {
      for (const lane of lanes.values()) lane.close()
      await database.end()
    },
  }
}

const LANES = 48

const common = {
  lanes: LANES,
  *covers({ steps, isolation, indexed }) {
    for (const step of steps) {
      const clients = 'requests' in step ? step.requests.map(({ client }) => client) : []
      const place = `${isolation}${indexed ? '' : ', no index'}`
      for (const client of clients) {
        const outcome = sortOf(step.answers[client])
        const situation = outcome === 'waits' ? `${place}, waits` : place
        for (const statement of nameOf(step).split(', ')) yield [statement, situation, outcome]
      }
      // Clients that got a lock through the action of another one, or gave up.
      for (const [client, answer] of Object.entries(step.answers)) {
        if (clients.includes(Number(client))) continue
        for (const statement of nameOf(step).split(', ')) {
          yield [statement, place, `then ${sortOf(answer)}`]
        }
      }
    }
  },
} satisfies Partial<Comparison<Sequence, Recording>>

export const postgresql = defineComparison<Sequence, Recording>({
  name: 'postgresql',
  server: 'PostgreSQL 15',
  needs: { [POSTGRES_FOLDER]: 'postgresql' },
  subjects: subjects('postgres'),
  examples: examples.postgres,
  known: [],
  mistakes: mistakes.postgres,
  async start() {
    const { port, end } = await startPostgres()
    return playingOn({ ...(await postgresDatabase(port)), end })
  },
  replay: (recording) =>
    replay(recording, { flavour: 'postgres', deadlockTimeoutMs: DEADLOCK_TIMEOUT_MS }),
  lines: (recording) => linesOf('postgres', recording),
  ...common,
})

export const pgbouncer = defineComparison<Sequence, Recording>({
  name: 'pgbouncer',
  server: 'PgBouncer 1.18 with pool_mode = transaction',
  needs: { [POSTGRES_FOLDER]: 'postgresql', pgbouncer: 'pgbouncer' },
  subjects: pooledSubjects,
  examples: {},
  known: [],
  mistakes: [],
  start: async () => playingOn(await pgbouncerDatabase(LANES)),
  replay: (recording) =>
    replay(recording, {
      flavour: 'postgres',
      deadlockTimeoutMs: DEADLOCK_TIMEOUT_MS,
      pooler: 'transaction',
      poolerBackends: BACKENDS,
    }),
  lines: (recording) => linesOf('postgres', recording),
  ...common,
})

export const mariadb = defineComparison<Sequence, Recording>({
  name: 'mariadb',
  server: 'MariaDB 10.11',
  needs: { mariadbd: 'mariadb-server' },
  subjects: subjects('innodb'),
  examples: examples.innodb,
  known: knownOfMariadb,
  mistakes: mistakes.innodb,
  async start() {
    return playingOn(await mariadbDatabase())
  },
  replay: (recording) => replay(recording, { flavour: 'innodb' }),
  lines: (recording) => linesOf('innodb', recording),
  ...common,
})
