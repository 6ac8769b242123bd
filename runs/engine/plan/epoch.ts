/** The date at which runs of real code begin. */

/** The date at virtual time 0, because code may not expect 1970. */
export const EPOCH_MS = 1_700_000_000_000
