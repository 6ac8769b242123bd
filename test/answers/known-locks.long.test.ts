import { describeKnownLocks } from './known-locks.ts'
import { savedAnswers } from './saved-answers.ts'

describeKnownLocks(savedAnswers('known-locks'))
