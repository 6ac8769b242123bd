import { describePublishedRepairs } from './published-repairs.ts'
import { savedRegressions } from './saved-differences.ts'

describePublishedRepairs(savedRegressions('published-repairs'))
