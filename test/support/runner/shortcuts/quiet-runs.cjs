/** The systematic runs of real code that have violated nothing. CI makes only one in sixteen of them, and every run that is not listed. */

const { join } = require('node:path')
const { digestOf } = require('./lock-identity.cjs')
const { append, bytesIn } = require('./untrapped-files.cjs')

/** A line for each lock: its digest, its name, and the digests of its quiet plans. */
const SAVED = join(__dirname, '../../../answers/saved/quiet-runs.txt')
const ONE_IN = 16
const LOCK_DIGITS = 12
/** With this many, a new plan is taken for a saved one about once in a million times. */
const PLAN_DIGITS = 7

let lines

const savedFor = (lock) => {
  lines ??= String(bytesIn(SAVED)).split('\n')
  const line = lines.find((one) => one.startsWith(`${lock} `)) ?? ''
  return new Set(line.split(' ').slice(2))
}

/**
 * @param guarantee the only one that the search checks, if any
 * @param log with this file, every run is made, and noted there
 */
const quietRunsOf = ({ digest, name }, guarantee, log) => {
  const lock = digest.slice(0, LOCK_DIGITS)
  // The digest of the lock is part of it, so that each kind of run is in the sample of some lock.
  const keyOf = (plan) =>
    digestOf(lock, guarantee, { ...plan, algorithm: undefined }).slice(0, PLAN_DIGITS)
  if (log !== undefined) {
    const note = (plan, isQuiet) =>
      append(log, `${JSON.stringify([`${lock} ${name}`, keyOf(plan), isQuiet])}\n`)
    return { skips: () => false, note }
  }
  const saved = savedFor(lock)
  const isLeftOut = (key) => saved.has(key) && Number.parseInt(key, 16) % ONE_IN !== 0
  return { skips: (plan) => isLeftOut(keyOf(plan)), note: () => undefined }
}

module.exports = { quietRunsOf, SAVED }
