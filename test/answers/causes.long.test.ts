import { describeCauses } from './causes.ts'
import { savedAnswers } from './saved-answers.ts'

describeCauses(savedAnswers('causes'))
