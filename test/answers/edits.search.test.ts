import { describeEdits } from './edits.ts'
import { FULL_RUNS } from './repair-pairs.ts'

describeEdits({ ...FULL_RUNS, check: 200 })
