import { describeHostilePages } from './hostile-pages.ts'

describeHostilePages(200)
