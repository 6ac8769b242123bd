import { describeClassInServices } from './service.ts'
import { savedAnswers } from './saved-answers.ts'

describeClassInServices(savedAnswers('service'))
