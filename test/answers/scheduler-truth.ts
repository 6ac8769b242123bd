/** Schedulers whose right answer is known. */

// The labels are model-labelled: they come from reading each scheduler and the report that it follows.

/** The right answer on a scheduler. */
export interface SchedulerTruth {
  /** A built-in lock, or a module in `locks/`. */
  readonly lock: string
  readonly parameters?: Readonly<Record<string, number | boolean | string>>
  /** Its defect with due work, if it has one. No other may be reported. */
  readonly defect?: 'runs-twice' | 'misses-run'
  /** Whether it makes that defect without any fault. Otherwise `once` must hold in all runs without faults. */
  readonly needsNoFault?: true
  /** The repair of the defect. */
  readonly fix?: RegExp
}

const TOO_SOON = { defect: 'runs-twice', needsNoFault: true, fix: /keep the lock/ } as const
const TOO_LONG = { defect: 'misses-run', fix: /before the next due time/ } as const

/** Each scheduler with a defect is followed by its repair. */
export const SCHEDULER_TRUTH: readonly SchedulerTruth[] = [
  { lock: 'schedulers.mjs#deletes', ...TOO_SOON },
  { lock: 'schedulers.mjs#keepsForPeriod', ...TOO_LONG, needsNoFault: true },
  { lock: 'schedulers.mjs#keeps' },
  {
    lock: 'schedulers.mjs#readsThenWrites',
    defect: 'runs-twice',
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
  { lock: 'redbeat', parameters: { extend: 'any' }, defect: 'runs-twice', fix: /extend=own/ },
  { lock: 'redbeat', parameters: { onError: 'go-on' }, defect: 'runs-twice', fix: /onError=exit/ },
  { lock: 'redbeat' },

  // laravel/framework#50330, and #15750.
  {
    lock: 'laravel-scheduler',
    parameters: { expiresAtMs: 30_000 },
    defect: 'misses-run',
    needsNoFault: true,
    fix: /exists=read|withoutOverlapping=false/,
  },
  { lock: 'laravel-scheduler', parameters: { exists: 'read' }, ...TOO_LONG },
  { lock: 'laravel-scheduler', parameters: { exists: 'read', expiresAtMs: 30_000 } },
  { lock: 'laravel-scheduler', parameters: { withoutOverlapping: false } },
]
