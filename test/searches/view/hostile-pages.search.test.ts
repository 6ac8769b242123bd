import { describeHostilePages } from './hostile-pages.ts'

describeHostilePages(10_000)
