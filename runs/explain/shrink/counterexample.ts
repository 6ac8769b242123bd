/** The counterexample document: the smallest plan with which a lock violates a guarantee, and the cause. */

import { guaranteeNames } from '#checkers'
import * as v from 'valibot'
import { didYouMean } from '../../engine/plan/errors.ts'
import { openObject, SCHEMA_FIELD } from '../../engine/plan/issues.ts'
import type { Contents, ReadonlyDeep } from '../../engine/plan/issues.ts'
import { planSchema } from '../../engine/plan/plan.ts'
import type { PlanInput } from '../../engine/plan/plan.ts'

/** The version of the file. It changes if old files would get another meaning. */
export const COUNTEREXAMPLE_FORMAT = 'locksim-counterexample/2'

const LINES_MAX = 1_000
const words = v.pipe(
  v.string('a string'),
  v.maxLength(10_000, 'a string of at most 10000 characters'),
)
const name = v.pipe(words, v.nonEmpty('the name of a lock, or the path of its module'))

/** The name of a guarantee that has a checker. */
export const guaranteeName = v.pipe(
  v.string('the name of a guarantee'),
  v.check(
    (guarantee) => guaranteeNames.some((name) => name === guarantee),
    ({ input }) => `the name of a guarantee${didYouMean(input, guaranteeNames)}`,
  ),
)

const necessaryFault = v.object({
  /** The fault in words. */
  fault: words,
  /** The verdict without this fault, with everything else unchanged. */
  without: words,
})

/** The schema of the document. */
export const counterexampleSchema = openObject({
  ...SCHEMA_FIELD,
  /** The version of this document. */
  format: v.literal(COUNTEREXAMPLE_FORMAT, `"${COUNTEREXAMPLE_FORMAT}"`),
  /** The version of locksim that wrote the file, whose defaults apply. In the file of a lock, the default is that of its verdicts. */
  locksim: v.optional(v.string('a version')),
  /** Name of the lock, or the path of its module. In a file, the path is relative to the folder of the file. */
  algorithm: name,
  /** The guarantee that is violated. */
  guarantee: guaranteeName,
  /** The cause, in a sentence. */
  sentence: v.optional(words, ''),
  /** Hash of the run. */
  hash: v.pipe(
    v.string('a hash of 16 hexadecimal digits'),
    v.regex(/^[0-9a-f]{16}$/, 'a hash of 16 hexadecimal digits'),
  ),
  /** Whether no single part can be removed or made weaker. */
  minimal: v.optional(v.boolean('true or false'), false),
  /** Every fault of the plan, with the verdict without it. */
  necessary: v.optional(v.array(necessaryFault, 'a list of faults'), []),
  /**
   * The code with which it was recorded, if the lock is not built-in: for each file a hash of its text, by its path
   * relative to the folder of this file, and for each package its version.
   */
  code: v.optional(v.record(v.string(), words, 'hashes by file, and versions by package')),
  /** The plan that violates the guarantee, without defaults. */
  plan: planSchema,
  /** The facts of the run up to the violation, one per line. After the lock was edited, they show where its run differs. */
  story: v.pipe(
    v.array(words, 'a list of lines'),
    v.maxLength(LINES_MAX, `a list of at most ${LINES_MAX} lines`),
  ),
})

/** A fault of a counterexample. */
export type NecessaryFault = Readonly<v.InferOutput<typeof necessaryFault>>

/** The smallest plan that violates a guarantee, with its explanation and the data to recognise it again. */
export type Counterexample = ReadonlyDeep<
  Omit<Contents<v.InferOutput<typeof counterexampleSchema>>, 'plan' | 'locksim'>
> & { readonly plan: PlanInput }
