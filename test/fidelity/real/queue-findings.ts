/** The findings in job queues, whose plans run only with simulated processes. */

import { violates } from './findings.ts'
import type { Finding } from './findings.ts'

/** By the name of the plan in `test/packages/plans`. */
export const queueFindings: Readonly<Record<string, Finding>> = {
  'bull-overwrite': {
    in: 'bull',
    repair: [
      [
        'rcall("SET", lockKey, ARGV[2], "PX", ARGV[3])',
        'if not rcall("SET", lockKey, ARGV[2], "PX", ARGV[3], "NX") then return end',
      ],
    ],
    isShownBy: violates('exclusion/effect'),
  },
  'bullmq-clock': {
    in: 'bullmq',
    repair: [
      [
        'ts + this.opts.lockRenewTime / 2 < now',
        'Math.abs(now - ts) > this.opts.lockRenewTime / 2',
      ],
    ],
    isShownBy: violates('exclusion/effect'),
  },
  'groupmq-crash': {
    in: 'groupmq',
    repair: [
      [
        'redis.call("DEL", ns .. ":lock:" .. gid)',
        'redis.call("LREM", ns .. ":g:" .. gid .. ":active", 1, jobId)',
      ],
    ],
    isShownBy: violates('deadlock-freedom'),
  },
}
