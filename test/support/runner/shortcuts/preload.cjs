/** Node loads this into the long tests, and all that they start. It provides what `runs/engine/runner/shortcuts.ts` asks for. */

const { tmpdir } = require('node:os')
const { realpathSync } = require('node:fs')
const { isMainThread } = require('node:worker_threads')
const { identityOf, noteLoaded, noteReplacement } = require('./lock-identity.cjs')
const { quietRunsOf } = require('./quiet-runs.cjs')
const { remember } = require('./remembered.cjs')
// Taken before locksim sets its traps.
const { env, pid } = process

/** As `shortcuts.ts` has set them for the running test. */
const settings = () => JSON.parse(env.LOCKSIM_SHORTCUTS ?? '{}')

globalThis.locksimLoaded = (lock, reference) => noteLoaded(lock, reference, realpathSync(tmpdir()))

globalThis.locksimShortcuts = {
  remember({ algorithm, isBuiltIn }, input, work) {
    const { results, isSampled = false, testPid } = settings()
    const identity = identityOf(algorithm, isBuiltIn)
    if (results === undefined || identity === undefined) return work().result
    // A test of the packed product must not get a result of the compiled files. A sample counts fewer jobs.
    const scope = [pid === testPid && isMainThread, isSampled && algorithm.realCode !== undefined]
    return remember(results, input[0] === 'search' ? scope : scope[0], identity, input, work)
  },
  quietRunsOf(algorithm, guarantee) {
    const { isSampled = false, quietLog } = settings()
    const identity = identityOf(algorithm)
    // The runs of models are cheap, and show most false accusations, so all of them are made.
    if (!isSampled || identity === undefined || algorithm.realCode === undefined) return undefined
    return quietRunsOf(identity, guarantee, quietLog)
  },
  clockRate: () => settings().clockRate ?? 1,
  replaces: (lock) => noteReplacement(lock, pid),
}
