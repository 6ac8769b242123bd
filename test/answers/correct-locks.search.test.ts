import { inject } from 'vitest'
import { describeCorrectLocks, SAVED_SEED } from './correct-locks.ts'
import { searchedAnswers } from './saved-answers.ts'
import { isSaving } from './saved-file.ts'

describeCorrectLocks(searchedAnswers('correct-locks'), isSaving ? SAVED_SEED : inject('seed'))
