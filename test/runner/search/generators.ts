/** The test files that `test:release` goes through: one line per generator. */

export interface CaseGenerator {
  readonly file: string
  /** Whether another seed gives other runs. Otherwise one lap through its cases is all. */
  readonly isSeeded: boolean
}

/** Whole campaigns whose answers are known for one seed. */
const CAMPAIGNS = [
  'test/answers/known-locks.search',
  'test/advice/advice.search',
  'test/answers/brief-answers.search',
  'test/answers/repairs.search',
  'test/answers/causes.long',
  'test/answers/deploys.long',
  'test/answers/edits.long',
  'test/answers/published-repairs.long',
  'test/answers/questions.long',
  'test/answers/schedulers.long',
  'test/answers/service.long',
  'test/mutation/lock-mutants.search',
  'test/clients/sharing.long',
  'test/searches/busy.long',
  'test/searches/same-hash.long',
  'runs/new/real/applications.long',
]

const SEEDED = [
  'test/answers/correct-locks.long',
  'test/answers/same-repair.long',
  'test/operations/answers.long',
  'test/searches/determinism.long',
  'test/searches/harmless-request.long',
  'test/searches/headlines.search',
  'test/searches/hostile-files.long',
  'test/searches/hostile-traces.long',
  'test/searches/hostile-words.long',
  'test/searches/models-and-packages.long',
  'test/searches/resume.long',
  'test/searches/shorter-pauses.long',
  'test/searches/shrinking.long',
  'test/searches/view/hostile-addresses.long',
  'test/searches/view/hostile-pages.long',
  'runs/campaign/fuzz-folder.long',
  'runs/check/check-folder.long',
]

export const GENERATORS: readonly CaseGenerator[] = [...SEEDED, ...CAMPAIGNS].map((name) => ({
  file: `${name}.test.ts`,
  isSeeded: SEEDED.includes(name),
}))
