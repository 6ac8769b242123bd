import { describeHostileFiles } from './hostile-files.ts'

describeHostileFiles(4_000)
