/** Schedulers whose right answer is known. */

import type { Truth } from './truth.ts'

interface SchedulerTruth extends Truth {
  /** Whether it shows its defect without any fault. Otherwise `once` must hold in all runs without faults. */
  readonly needsNoFault?: true
}

export const MISSES = 'misses-run lasts-too-long'

const TOO_SOON = { defects: 'runs-twice', needsNoFault: true, fix: /keep the lock/ } as const
const TOO_LONG = { defects: MISSES, fix: /before the next due time/ } as const

/** Each scheduler with a defect is followed by its repair. */
const ROWS: readonly SchedulerTruth[] = [
  { lock: 'schedulers.mjs#deletes', ...TOO_SOON },
  { lock: 'schedulers.mjs#keepsForPeriod', ...TOO_LONG, needsNoFault: true },
  { lock: 'schedulers.mjs#keeps' },
  {
    lock: 'schedulers.mjs#readsThenWrites',
    defects: 'runs-twice',
    needsNoFault: true,
    fix: /in one step/,
  },
  { lock: 'schedulers.mjs#advances' },
  // Without a fault, if the work ends less than 5 s before the next due time.
  { lock: 'schedulers.mjs#longTtl', ...TOO_LONG, needsNoFault: true },
  { lock: 'schedulers.mjs#shortTtl' },

  { lock: 'cron.sim.mjs#ordinary', ...TOO_SOON },
  { lock: 'cron.sim.mjs#perMinute' },
  { lock: 'cron-pg.sim.mjs#advisory', ...TOO_SOON },
  { lock: 'cron-pg.sim.mjs#rowPerMinute' },
  { lock: 'cron-pg.sim.mjs#lastMinute' },

  { lock: 'shedlock', ...TOO_SOON },
  // lukas-krecan/ShedLock#74
  {
    lock: 'shedlock',
    parameters: { lockAtLeastForMs: 10_000, lockAtMostForMs: 80_000 },
    ...TOO_LONG,
  },
  { lock: 'shedlock', parameters: { lockAtLeastForMs: 10_000 } },

  // sibson/redbeat#127 and #208: two leaders read last_run_at at the same due time.
  { lock: 'redbeat', parameters: { extend: 'any' }, defects: 'runs-twice', fix: /extend=own/ },
  { lock: 'redbeat', parameters: { onError: 'go-on' }, defects: 'runs-twice', fix: /onError=exit/ },
  { lock: 'redbeat' },

  // laravel/framework#50330, and #15750.
  {
    lock: 'laravel-scheduler',
    parameters: { expiresAtMs: 30_000 },
    defects: MISSES,
    needsNoFault: true,
    fix: /exists=read|withoutOverlapping=false/,
  },
  { lock: 'laravel-scheduler', parameters: { exists: 'read' }, ...TOO_LONG },
  { lock: 'laravel-scheduler', parameters: { exists: 'read', expiresAtMs: 30_000 } },
  { lock: 'laravel-scheduler', parameters: { withoutOverlapping: false } },
]

export const SCHEDULERS: readonly SchedulerTruth[] = ROWS.map((row) => ({
  parameters: {},
  // The built-in ones also end or renew holds that are not theirs.
  ...(!row.lock.includes('.mjs') && { also: 'ends-other renews-other' }),
  ...row,
}))
