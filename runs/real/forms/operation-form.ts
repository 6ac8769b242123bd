/** The form of an operation: a module with `job` and `invariant`. */

import { observeOperation } from '../operation/observe-operation.ts'
import { operationClient } from '../operation/operation-client.ts'
import type { ModuleForm } from '../real-lock.ts'

/** A module that has the functions of another form has that form. */
export const operationForm: ModuleForm = {
  synopsis: ['an operation', 'job(n), invariant(jobs), and optionally setup()'],
  needed: [
    ['job', "() => withdraw('a', 10)"],
    ['invariant', 'async (jobs) => { /* read the data, and throw if they are wrong */ }'],
  ],
  client: operationClient,
  whyNoGrant: () => 'the job did not return',
  hasNoLock: true,
  observe: observeOperation,
}
