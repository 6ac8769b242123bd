import { describeBriefAnswers } from './brief-answers.ts'
import { SCHEDULER_TRUTH } from './scheduler-truth.ts'
import { TRUTH } from './truth.ts'

/** The modules in `locks/` that are in neither table. */
const OTHERS = [
  'gives-up.sim.mjs#published',
  'gives-up.sim.mjs#repaired',
  'polling-queue.sim.mjs',
  'pooler.sim.mjs#published',
  'pooler.sim.mjs#repaired',
  'unrenewed.sim.mjs',
]

describeBriefAnswers([...TRUTH, ...SCHEDULER_TRUTH, ...OTHERS.map((lock) => ({ lock }))])
