import { describeKnownLocks } from './known-locks.ts'
import { searchedAnswers } from './saved-answers.ts'

describeKnownLocks(searchedAnswers('known-locks'))
