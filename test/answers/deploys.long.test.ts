import { describeDeploys } from './deploys.ts'
import { savedAnswers } from './saved-answers.ts'

describeDeploys(savedAnswers('deploys'))
