import { describeSchedulers } from './schedulers.ts'
import { savedAnswers } from './saved-answers.ts'

describeSchedulers(savedAnswers('schedulers'), { calmRuns: 50 })
