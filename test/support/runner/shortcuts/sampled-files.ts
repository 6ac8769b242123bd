/** The files that make only a sample of their quiet runs in CI. `test:release` makes all. */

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
]
