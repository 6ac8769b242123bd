import { describeSameHashes } from './same-hash.ts'

// One plan for each class of faults.
describeSameHashes({ plans: 13, withOwnCopies: 2 })
