import { describeSameHashes } from './same-hash.ts'

describeSameHashes({ plans: 40, withOwnCopies: 16 })
