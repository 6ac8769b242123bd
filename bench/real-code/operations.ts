/** The CPU time of `fuzz` on jobs with 8 and 30 requests, compared with a lock class on Redis. */

import { printFuzzRatio } from './fuzz-ratio.ts'

const LOCK_CLASS = '../../bench/answer/redis-lock.sim.mjs'

printFuzzRatio('../answers/operations/sized.sim.mjs#eight', LOCK_CLASS, 2)
printFuzzRatio('../answers/operations/sized.sim.mjs#thirty', LOCK_CLASS, 10)
