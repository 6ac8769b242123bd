import { describeDeploys } from './deploys.ts'
import { searchedAnswers } from './saved-answers.ts'

describeDeploys(searchedAnswers('deploys'))

// All fixed cases.
await import('./deploys.long.test.ts')
