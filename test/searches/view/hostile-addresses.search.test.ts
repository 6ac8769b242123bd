import { describeHostileAddresses } from './hostile-addresses.ts'

describeHostileAddresses(10_000)
