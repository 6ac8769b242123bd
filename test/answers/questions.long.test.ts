import { describeQuestions } from './questions.ts'
import { savedAnswers } from './saved-answers.ts'

describeQuestions(savedAnswers('questions'))
