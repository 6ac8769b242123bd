import { describeBriefAnswers } from './brief-answers.ts'

describeBriefAnswers(
  [
    'redis-blind-delete',
    'postgres-advisory',
    // The smallest plan of one of its limits is too small to test a repair.
    'consul-session-published',
    'schedulers.mjs#deletes',
    // A crash takes the disk in its rough plan, but not in the smallest one.
    'schedulers.mjs#longTtl',
  ].map((lock) => ({ lock })),
)
