import { describeClassInServices } from './service.ts'
import { searchedAnswers } from './saved-answers.ts'

describeClassInServices(searchedAnswers('service'))
