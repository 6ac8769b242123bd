import { describeCorrectLocks, SAVED_SEED } from './correct-locks.ts'
import { savedAnswers } from './saved-answers.ts'

describeCorrectLocks(savedAnswers('correct-locks'), SAVED_SEED)
