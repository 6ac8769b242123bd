import { describeShorterPauses } from './shorter-pauses.ts'

describeShorterPauses(1_000)
