import { describeBusyMachine } from './busy.ts'

describeBusyMachine(1)
