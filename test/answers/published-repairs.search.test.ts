import { describePublishedRepairs } from './published-repairs.ts'
import { searchedRegressions } from './saved-differences.ts'

describePublishedRepairs(searchedRegressions('published-repairs'))
