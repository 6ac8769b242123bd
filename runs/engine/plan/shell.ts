/** Quotes the words of commands for the user's shell. */

import { currentHost, hostGlobals } from './host.ts'

/** Begins a plan on the command line whose JSON is encoded in base64url. */
export const ENCODED_PLAN = 'base64:'

/** A text with one byte per character in base64url. */
export const base64urlOf = (bytes: string): string =>
  hostGlobals.btoa(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')

/** UTF-8, one byte per character. That of `sim` would make every start of the command load the simulator. */
const bytesOf = (text: string): string =>
  Array.from(new hostGlobals.TextEncoder().encode(text), (byte) => String.fromCodePoint(byte)).join(
    '',
  )

/** A word for a POSIX shell, quoted if necessary. */
export const posixWord = (word: string): string =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`

/**
 * A word for cmd.exe, PowerShell and Git Bash, which have only double quotes in common. They differ in how a word can contain these, so a
 * plan is encoded.
 */
const windowsWord = (word: string): string => {
  if (/^\{\s*"/.test(word)) return ENCODED_PLAN + base64urlOf(bytesOf(word))
  return /^[\w./-][\w#+=:./-]*$/.test(word) ? word : `"${word}"`
}

/** A word of a shell command, quoted if necessary. */
export const shellWord = (word: string): string =>
  currentHost().isWindows ? windowsWord(word) : posixWord(word)
