import { algorithmNamed } from '../../runs/plan/resolve.ts'
import { testSameRepair } from './same-repair.ts'

testSameRepair(
  ['redlock', 'redis-setnx-expire', 'shedlock', 'two-phase-commit'].map(algorithmNamed),
)
