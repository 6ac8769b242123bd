/** The example of `locksim/core`: a run and its story as plain data. */

import { algorithmNamed, planScenario, run, scenarioNamed, storyOf } from 'locksim/core'
import type { TraceEvent } from 'locksim/core'

const plan = planScenario(scenarioNamed('gc-pause'), algorithmNamed('redis-set-px'), 42)
if ('skip' in plan) throw new Error(plan.skip)
const events: TraceEvent[] = []
const result = run(plan, { record: (event) => events.push(event) })
const story = storyOf({ ...result, events })

console.log(result.hash)
for (const { atMs, actor, text } of story.rows) console.log(atMs, actor, text)
