import { describeCauses } from './causes.ts'
import { searchedAnswers } from './saved-answers.ts'

describeCauses(searchedAnswers('causes'))

// All fixed cases.
await import('./causes.long.test.ts')
