/** An error as one JSON value: the output of every command with `--json` if it fails. */

import * as v from 'valibot'
import { EXIT } from '../../engine/run/outcome.ts'
import type { ExitCode } from '../../engine/run/outcome.ts'

/** The exit code of a command; for one of several runs, the code that it would have alone. */
export const exitCode = v.picklist(Object.values(EXIT))

/** The error. */
export const error = v.object({ exitCode, message: v.string() })

/** The schema of the value. */
export const errorJsonSchema = v.object({
  /** The version of this document. */
  format: v.literal('locksim-error/1'),
  error,
})

export const errorJson = (
  code: ExitCode,
  message: string,
): v.InferOutput<typeof errorJsonSchema> => ({
  format: 'locksim-error/1',
  error: { exitCode: code, message },
})
