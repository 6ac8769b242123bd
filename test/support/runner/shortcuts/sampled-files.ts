/** The files that make only a sample of their quiet runs in CI. `test:release` makes all. */

/** These follow a page of the manual from top to bottom. The search cannot repeat them, because it picks single cases. */
export const SAMPLED_PAGES: readonly string[] = [
  'test/project/manual/questions.long',
  'test/project/manual/tutorials.long',
]

/** Tests that exist because a correct lock was accused, such as `guesses.long`, `correct-locks.long` and the twins, do not belong here. */
export const SAMPLED_FILES: readonly string[] = [
  'test/answers/known-locks.long',
  'test/answers/lock-mutants/lock-mutants.long',
  'test/answers/operations/advice/advice.long',
  'test/answers/operations/answers.long',
  'test/answers/operations/check-edits.long',
  'test/answers/operations/diff-pairs.long',
  'test/answers/operations/postgres/postgres.long',
  'test/answers/operations/traps.long',
  'test/answers/operations/versions.long',
  'test/answers/repairs.long',
  'test/answers/edits.long',
  'runs/commands/check/older-record.long',
  'runs/commands/diff/diff-plans.long',
  'runs/real-code/new/applications.long',
  'test/answers/advice/advice.long',
  'test/answers/deploys.long',
  'test/answers/published-repairs.long',
  'test/answers/service.long',
  'test/answers/whole-campaigns.long',
  'test/examination/commands.long',
  'test/examination/ladder.long',
  'runs/commands/diff/diff-like-check.long',
  'runs/real-code/adapter/forms/queue-worker.long',
  ...SAMPLED_PAGES,
]
