/** Synchronous replication of PostgreSQL: which commits wait for the standby, what others see meanwhile, and what ends the wait. */

import { defineComparison } from '../comparison.ts'
import type { Covered } from '../comparison.ts'
import { replay } from './replay.ts'
import { start } from './server.ts'
import { commandOf, examples, subjects } from './steps.ts'
import type { Recording, Step } from './steps.ts'

function* covers(recording: Recording): Iterable<Covered> {
  let situation = 'the standby answers'
  for (const step of recording) {
    if ('standby' in step)
      situation = `the standby ${step.standby === 'stops' ? 'is stopped' : 'answers'}`
    else if ('client' in step) yield [commandOf(step), situation, step.seen.answers.join()]
  }
}

export const postgresqlStandby = defineComparison<readonly Step[], Recording>({
  name: 'postgresql-standby',
  server: 'PostgreSQL 18 with a synchronous standby',
  needs: { 'postgres 18': { condaForge: 'postgresql=18' } },
  subjects,
  examples,
  lanes: 1,
  known: [],
  mistakes: [
    {
      fault: 'a commit is visible before the standby has it',
      file: 'sim/services/sql/standbys.ts',
      find: 'standbys.waiting.push(commit)',
      replace: 'standbys.waiting.push(commit), publish()',
    },
    {
      fault: 'synchronous_commit = local waits, too',
      file: 'sim/services/sql/standbys.ts',
      find: "session.synchronousCommit !== 'local'",
      replace: 'true',
    },
  ],
  start,
  replay,
  lines: (recording) => recording.map((step) => JSON.stringify(step)),
  covers,
})
