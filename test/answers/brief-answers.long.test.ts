import { describeBriefAnswers } from './brief-answers.ts'

describeBriefAnswers(
  [
    'redis-set-px',
    'redis-blind-delete',
    'postgres-advisory',
    'db-insert',
    // The smallest plan of one of its limits is too small to test a repair.
    'consul-session-published',
    'redbeat-extend.mjs#published',
    'release-on-cancel.mjs#early',
    'schedulers.mjs#deletes',
    'plain-del.sim.mjs',
  ].map((lock) => ({ lock })),
)
