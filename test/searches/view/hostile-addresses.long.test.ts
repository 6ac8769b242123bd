import { describeHostileAddresses } from './hostile-addresses.ts'

describeHostileAddresses(400)
