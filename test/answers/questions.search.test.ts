import { describeQuestions } from './questions.ts'
import { searchedAnswers } from './saved-answers.ts'

describeQuestions(searchedAnswers('questions'))
