import { describeScenarioPages } from './scenario-pages.ts'

describeScenarioPages(Infinity)
