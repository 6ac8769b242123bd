import { describeEdits } from './edits.ts'

describeEdits({ model: 200, realCode: 150, check: 30 })
