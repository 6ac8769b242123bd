/** SQL text and the protocol of PostgreSQL: what an unmodified `pg` client hears from the real and from the simulated server. */

import { dirname } from 'node:path'
import { defineComparison } from '../comparison.ts'
import type { Comparison, Covered } from '../comparison.ts'
import { programFile } from '../installation.ts'
import { POSTGRES_FOLDER } from '../sql/postgres.ts'
import { applicationSubjects } from './application/subjects.ts'
import { subjects } from './draw.ts'
import { examples } from './examples.ts'
import { knownOf15 } from './known.ts'
import { mistakes } from './mistakes.ts'
import { replay } from './replay.ts'
import { start } from './server.ts'
import type { Recording, Sequence } from './steps.ts'
import { tableRuleSubjects } from './table-rules.ts'

/** The first word of each text, and how it ended. */
function* covers({ steps }: Recording): Iterable<Covered> {
  for (const step of steps) {
    const command = 'sql' in step ? /^[A-Z]+/.exec(step.sql)?.[0] : undefined
    if (command === undefined) continue
    const heard = step.heard[step.client] ?? []
    const code = heard.map((line) => /^\d\w{4}(?= )/.exec(line)?.[0]).find(Boolean)
    if (code !== undefined) yield [command, 'fails', code]
    else yield [command, heard.length === 0 ? 'waits' : 'succeeds']
  }
}

const WITH_15: Comparison<Sequence, Recording> = {
  name: 'postgresql-protocol',
  server: 'PostgreSQL 15, through the client pg',
  needs: { [POSTGRES_FOLDER]: 'postgresql' },
  subjects: { ...subjects, ...tableRuleSubjects },
  examples,
  lanes: 4,
  known: knownOf15,
  mistakes,
  start,
  replay,
  lines: ({ steps }) => steps.map((step) => JSON.stringify(step)),
  covers,
}

export const postgresqlProtocol = defineComparison(WITH_15)

export const postgresql18Protocol = defineComparison<Sequence, Recording>({
  ...WITH_15,
  name: 'postgresql-18-protocol',
  server: 'PostgreSQL 18, through the client pg',
  needs: { 'postgres 18': { condaForge: 'postgresql=18' } },
  subjects: { ...subjects, ...applicationSubjects, ...tableRuleSubjects },
  known: [],
  start: () => start(dirname(programFile('postgres 18'))),
})
