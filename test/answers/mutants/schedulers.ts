/** Mutants of schedulers, and of the workload with due times. */

import type { AnyMutant } from './mutant.ts'

export const schedulerMutants: readonly AnyMutant[] = [
  {
    fault: 'ends the lock before lockAtLeastFor',
    file: 'algorithms/sql/shedlock.ts',
    find: "sql.column('locked_at', lockAtLeastForMs)",
    replace: "sql.column('locked_at', 0)",
    probe: { sequence: 'B13.6/repaired' },
  },
  {
    fault: 'sends the task at every tick',
    file: 'algorithms/redis/redbeat.ts',
    find: 'nowMs < nextMs',
    replace: 'false',
    probe: { lock: 'redbeat', under: 'none', guarantee: 'once' },
  },
  {
    fault: 'goes on after an extension that was refused',
    file: 'algorithms/redis/redbeat.ts',
    find: 'extended.value === 1',
    replace: 'true',
    probe: { sequence: 'B17.1/repaired' },
  },
  {
    fault: 'has one key for all minutes',
    file: 'algorithms/redis/laravel-scheduler.ts',
    find: '% MINUTES_OF_DAY',
    replace: '% 1',
    probe: { sequence: 'B17.3/repaired' },
  },
  {
    fault: 'leaves the key of the task',
    file: 'algorithms/redis/laravel-scheduler.ts',
    find: 'redis.del(me.lock) :',
    replace: 'redis.get(me.lock) :',
    probe: { sequence: 'B17.3/repaired' },
  },
  {
    fault: 'a client that asks once asks again',
    file: 'runs/engine/workloads/scheduler/scheduled-client.ts',
    find: "asks === 'once' || !isOn()",
    replace: '!isOn()',
    probe: { sequence: 'B13.7' },
  },
]
