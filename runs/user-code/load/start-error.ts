/** The error for a module of real code that does not start. */

import { InputError } from '../../engine/plan/errors.ts'

/** The command line follows its message with the page that explains it. */
export class StartError extends InputError {}
