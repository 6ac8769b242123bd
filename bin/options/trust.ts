/** `--trust`: loads the modules that a file names, wherever they are. */

/** The option, for each command that reads a file with the path of a lock. */
export const TRUST = ['--trust', 'let a saved file load code from outside your project'] as const

/** The option, as part of a command that is repeated. */
export const trustWords = (trust: boolean | undefined): readonly string[] =>
  trust === true ? ['--trust'] : []
