/** The form of an operation: a module with `job` and `invariant`. */

import { observeOperation } from '../operation/observe-operation.ts'
import { operationClient } from '../operation/operation-client.ts'
import type { ModuleForm } from '../real-lock.ts'

/**
 * Application code that is judged by its own data. A module that also has the functions of another
 * form is tested in that form. See docs/real-code/operations.md.
 */
export const operationForm: ModuleForm = {
  synopsis: ['an operation', 'job(n), invariant(jobs), and optionally setup()'],
  needed: [
    /**
     * `job(n)` makes one call of your code. `n` counts the jobs from 1, for ids and variety: `n % 2
     * ? pay(n) : refund(n)`.
     */
    ['job', "() => withdraw('a', 10)"],
    /**
     * `invariant(jobs)` reads the data after the jobs. It fails if it throws or returns `false`.
     * `jobs` is a list of `{ n, outcome, value, error }`.
     */
    ['invariant', 'async (jobs) => { /* read the data, and throw if they are wrong */ }'],
  ],
  client: operationClient,
  whyNoGrant: () => 'the job did not return',
  hasNoLock: true,
  observe: observeOperation,
}
