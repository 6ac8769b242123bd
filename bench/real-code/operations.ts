/** The CPU time of `fuzz` on jobs with 8 and 30 requests, compared with the class of the README. */

import { printFuzzRatio } from './fuzz-ratio.ts'

const README_CLASS = '../../bench/answer/redis-lock.sim.mjs'

printFuzzRatio('../operations/sized.sim.mjs#eight', README_CLASS, 2)
printFuzzRatio('../operations/sized.sim.mjs#thirty', README_CLASS, 10)
