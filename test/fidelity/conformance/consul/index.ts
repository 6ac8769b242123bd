/** Consul: sessions, keys, locks and blocking reads of a single server, in real time. */

import { defineComparison } from '../comparison.ts'
import { covers } from './covers.ts'
import { subjects } from './draw.ts'
import { examples } from './examples.ts'
import { known } from './known.ts'
import { mistakes } from './mistakes.ts'
import { replayed } from './replay.ts'
import { start } from './server.ts'
import type { Recording, Sequence } from './steps.ts'

/** Compares the Consul model with Consul, through its HTTP API. */
export const consul = defineComparison<Sequence, Recording>({
  name: 'consul',
  server: 'Consul 1.7.3',
  needs: { consul: { condaForge: 'consul=1.7.3' } },
  subjects,
  examples,
  // A sequence about TTLs takes up to 40 s, nearly all of it waiting.
  lanes: 100,
  known,
  mistakes,
  start,
  replay: (recording) => replayed(recording).difference,
  lines: ({ steps }) => steps.map((step) => JSON.stringify(step)),
  covers,
})
