import { describeBriefAnswers } from './brief-answers.ts'
import { REPORTED } from './known/reported.ts'
import { SCHEDULERS } from './known/schedulers.ts'

/** The modules in `locks/` that are in neither table. */
const OTHERS = [
  'gives-up.sim.mjs#published',
  'gives-up.sim.mjs#repaired',
  'polling-queue.sim.mjs',
  'pooler.sim.mjs#published',
  'pooler.sim.mjs#repaired',
  'unrenewed.sim.mjs',
]

describeBriefAnswers([...REPORTED, ...SCHEDULERS, ...OTHERS.map((lock) => ({ lock }))])
