import { algorithms } from '#algorithms'
import { testSameRepair } from './same-repair.ts'

testSameRepair(algorithms)
