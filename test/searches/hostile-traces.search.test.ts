import { describeHostileTraces } from './hostile-traces.ts'

describeHostileTraces(2_000)
