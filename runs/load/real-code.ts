/** Distinguishes real code from the model of a lock without running it. */

import { readCode } from '../files/read-text.ts'

const NAMED = /\.sim\.[cm]?[jt]sx?$/i

/** Comments and strings, which are ignored, except for the name of a module. */
const COMMENT_OR_TEXT =
  /\/\*[^]*?\*\/|\/\/.*|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\.|[^`\\])*`/g

/** Models import functions from locksim; real code does not. */
const IMPORTS_LOCKSIM = /\b(?:from|import|require)\s*\(?\s*"locksim"/
/** The names of the library, and those that models use in a clone of locksim. */
const LIBRARY = /^['"](?:locksim(?:\/core)?|#sim|#algorithms)['"]$/
const TYPE_IMPORT =
  /\b(?:import|export)\s*(?:type\b[^"=]*|\{(?:\s*type\s[^,}]*,)*(?:\s*type\s[^,}]*|\s*)\}\s*from\s*)"locksim"|\bimport\("locksim"\)\.[A-Z]/g

/** What gives a model, or an import that only says that the file has one. */
const MAKES_MODEL =
  /\b(?:defineAlgorithm|defineProtocol|algorithmNamed|algorithms)\b|\bimport\s*"locksim"/
/** Fields that every model has. */
const MODEL_WORDS = ['summary', 'sources', 'claims', 'needs', 'parameters']

/** Whether code exports something of this name that is not a generator. */
const hasExport = (code: string, name: string): boolean =>
  [
    String.raw`\bexport\s+(?:const|let|var|function|async\s+function)\s+${name}\b`,
    // Also re-exported, renamed or destructured.
    String.raw`\bexport\s*(?:(?:const|let|var)\s*)?\{[^}]*\b${name}\s*[,}]`,
    String.raw`\bexports\.${name}\s*=`,
    String.raw`\b(?:module\.exports\s*=|export\s+default)\s*\{(?:[^]*?[,\s])?(?<!\*\s*)${name}\s*[:,(}]`,
  ].some((pattern) => new RegExp(pattern).test(code))

const codeOf = (source: string): string =>
  source
    .replace(COMMENT_OR_TEXT, (found) => (LIBRARY.test(found) ? '"locksim"' : '""'))
    .replace(TYPE_IMPORT, '')

/** Whether a module imports more than types from locksim, as models do. */
export const importsLocksim = (file: string): boolean =>
  IMPORTS_LOCKSIM.test(codeOf(readCode(file)))

/** Whether a file makes a model with the functions of locksim, or has a generator and the fields of one. */
export const definesModel = (file: string): boolean => {
  const code = codeOf(readCode(file))
  if (IMPORTS_LOCKSIM.test(code) && MAKES_MODEL.test(code)) return true
  return (
    /\byield\b/.test(code) &&
    MODEL_WORDS.every((word) => new RegExp(String.raw`\b${word}\s*[:=,]`).test(code))
  )
}

/** Many files of applications export a `withLock` with other parameters. They need a module. */
const WRAPPER =
  /\bexport\s+(?:const|(?:async\s+)?function)\s+withLock\b[^(]*\(\s*_?name\b[^,]*,\s*work\b/
const FORM_EXPORTS = [['acquire'], ['campaign', 'resign'], ['register', 'add']]

/** Whether a module runs real code: it exports the functions of a form, or is called `….sim.ts`. */
export const isRealCode = (file: string): boolean => {
  if (NAMED.test(file)) return true
  const source = readCode(file)
  if (!/acquire|register|withLock|campaign/.test(source)) return false
  const code = codeOf(source)
  if (IMPORTS_LOCKSIM.test(code)) return false
  return (
    WRAPPER.test(code) || FORM_EXPORTS.some((names) => names.every((name) => hasExport(code, name)))
  )
}
