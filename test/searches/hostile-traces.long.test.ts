import { describeHostileTraces } from './hostile-traces.ts'

describeHostileTraces(200)
