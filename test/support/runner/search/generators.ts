/** The test files that `test:release` goes through: one line per generator. */

import { SAMPLED_FILES, SAMPLED_PAGES } from '../shortcuts/sampled-files.ts'

export interface CaseGenerator {
  readonly file: string
  /** Whether another seed gives other runs. Otherwise one lap through its cases is all. */
  readonly isSeeded: boolean
}

/** Whole campaigns whose answers are known for one seed. */
const CAMPAIGNS = [
  'test/answers/known-locks.search',
  'test/answers/advice/advice.search',
  'test/answers/brief-answers.search',
  'test/answers/repairs.search',
  'test/answers/causes.long',
  'test/answers/deploys.long',
  'test/answers/edits.long',
  'test/answers/published-repairs.long',
  'test/answers/questions.long',
  'test/answers/scenario-reports.long',
  'test/answers/schedulers.long',
  'test/answers/service.long',
  'test/answers/lock-mutants/lock-mutants.search',
  'test/packages/clients/sharing.long',
  'test/commands/searches/busy.long',
  'test/commands/searches/same-hash.long',
  'runs/real-code/new/applications.long',
]

const SEEDED = [
  'test/answers/correct-locks.long',
  'test/answers/same-repair.long',
  'test/answers/table/no-worse-run.long',
  'test/answers/operations/answers.long',
  'test/fidelity/whole-operations.search',
  'test/examination/limits.search',
  'test/examination/twins.search',
  'test/commands/searches/determinism.long',
  'test/commands/searches/harmless-request.long',
  'test/commands/searches/headlines.search',
  'test/commands/searches/hostile-files.long',
  'test/commands/searches/hostile-traces.long',
  'test/commands/searches/hostile-words.long',
  'test/commands/searches/models-and-packages.long',
  'test/commands/searches/resume.long',
  'test/commands/searches/same-headline.long',
  'test/commands/searches/shorter-pauses.long',
  'test/commands/searches/shrinking.long',
  'test/commands/searches/view/hostile-addresses.long',
  'test/commands/searches/view/hostile-pages.long',
  'runs/commands/fuzz/fuzz-folder.long',
  'runs/commands/check/check-folder.long',
]

/** The search takes no shortcuts, so it makes the runs that CI only samples. */
const SAMPLED = SAMPLED_FILES.filter((name) => !SAMPLED_PAGES.includes(name))

const ALL = new Set([...SEEDED, ...CAMPAIGNS, ...SAMPLED])

export const GENERATORS: readonly CaseGenerator[] = [...ALL].map((name) => ({
  file: `${name}.test.ts`,
  isSeeded: SEEDED.includes(name),
}))
