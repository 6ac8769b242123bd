import { describeSchedulers } from './schedulers.ts'
import { searchedAnswers } from './saved-answers.ts'

describeSchedulers(searchedAnswers('schedulers'), { calmRuns: 200 })

// All fixed cases.
await import('./schedulers.long.test.ts')
