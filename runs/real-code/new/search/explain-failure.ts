/** Says why a module does not run, at which line, and which line of the module to change. */

import { isNativeError } from 'node:util/types'
import { promiseHooks } from 'node:v8'
import { messageOf } from '../../adapter/running-module.ts'
import { relativeReference } from '../../../files/module-path.ts'
import { isPackageFile } from '../../../user-code/modules/package-file.ts'
import { theRealm } from '../../adapter/backends/index.ts'
import { labelOf } from '../draft/draft.ts'
import type { ModuleDraft } from '../draft/draft.ts'
import { lacksTransaction } from './get-running.ts'
import { tryModule } from './trial-run.ts'
import type { Workbench } from './workbench.ts'

const THREW = /^(?:acquire|withLock) (?=threw )/

/** What the call of a draft did instead of taking a lock. */
export const whyNoLock = (bench: Workbench, draft: ModuleDraft): string => {
  const trial = bench.run(draft)
  const { failure, requests, serverErrors, events, grants, lacksRow } = trial
  const { text, built } = bench.write(draft)
  const notes = events.flatMap((event) => (event.kind === 'note' ? event.text : []))
  const thrown = notes.find((note) => THREW.test(note))?.replace(THREW, '')
  const [error] = serverErrors
  const said =
    error === undefined
      ? notes[0] && `it printed: ${notes.at(-1)}`
      : `the server answered: ${error}`
  const did =
    requests.length === 0 ? 'sent no request to Redis or PostgreSQL' : 'took no lock on its servers'
  const [ended] = events.flatMap((event) => (event.kind === 'crashed' && event.why) || [])
  const hasEnded =
    ended !== undefined || grants.length > 0 || events.some(({ kind }) => kind === 'denied')
  // These messages say more: a missing table, another store, a call that hangs.
  const isExplained =
    failure !== undefined && (!hasEnded || failure.code !== undefined || text.includes('TODO'))
  const parts = isExplained
    ? [failure.message]
    : [
        ended === undefined
          ? `${labelOf(draft.candidate)} ${thrown ?? did}`
          : `the process ended (${ended})`,
        (thrown === undefined || error !== undefined) && said,
      ]
  const unbuilt = [...built.unbuilt].map(
    (name) => `locksim could not build \`${name}\`, and passed a stub`,
  )
  const row =
    lacksRow !== undefined &&
    `its last query found no row in ${lacksRow}. If the lock needs one, add it with \`tables: 'INSERT INTO ${lacksRow} …'\``
  const transaction = lacksTransaction(trial) && !error && 'FOR UPDATE needs a transaction'
  return [...parts, row, transaction, ...unbuilt, ...built.doubts].filter(Boolean).join('; ')
}

const FRAME = /^ +at (?:.*?\()?(?:async )?((?:[A-Z]:)?[\\/].*):(\d+):\d+\)?$/gm

/** Runs a module with stacks, and returns the errors with which promises were rejected, whether the code caught them or not. */
const errorsIn = (bench: Workbench, text: string): readonly Error[] => {
  const realm = theRealm()
  const settled: Promise<unknown>[] = []
  bench.save(`Error.stackTraceLimit = 50; ${text}`)
  const stop = promiseHooks.onSettled((promise) => settled.push(promise)) as () => void
  try {
    const onRun = (): void => void settled.splice(0)
    // If locksim has refused the run, the errors of the code are not the reason.
    if (tryModule(bench.target.module, { hasStacks: true, onRun }).events.length === 0) onRun()
  } finally {
    stop()
  }
  const errors = new Set<Error>()
  const note = realm.inside.callback((error) => void (isNativeError(error) && errors.add(error)))
  realm.alone(() => {
    for (const promise of settled)
      if (promise.constructor.name === 'Promise') void promise.then(undefined, note)
    realm.discard([])
  })
  return [...errors]
}

/** Adds to a problem the line of the user's code, and the error if the code has swallowed it. If that is the error of an import, the search begins again with its stub. */
export const withCause = (bench: Workbench, text: string, problem: string): string => {
  const errors = errorsIn(bench, text)
  const told = errors.find((one) => problem.includes(messageOf(one)))
  // Clients expect these two errors.
  const error = told ?? errors.findLast((one) => !/unknown subcommand|NOSCRIPT/.test(one.message))
  if (error === undefined) return problem
  theRealm().refusals.noteFailedImport(error)
  const [, file, line] =
    [...String(error.stack).matchAll(FRAME)].find(
      ([, path = '']) =>
        path !== bench.target.module && !isPackageFile(path) && theRealm().modules.isLoaded(path),
    ) ?? []
  const place = file === undefined ? '' : ` (${relativeReference(file)}, line ${line})`
  return told === undefined
    ? `${problem}; the last error was: ${messageOf(error.cause ?? error)}${place}`
    : problem.replace(messageOf(told), (message) => message + place)
}

/** The lines of a module to look at: the first one with each of these texts, and all that are marked as gaps. */
export const linesWith = (
  text: string,
  marks: readonly string[],
): readonly { line: number; code: string }[] => {
  const lines = text.split('\n').map((code, index) => ({ line: index + 1, code: code.trim() }))
  const code = lines.slice(lines.findIndex((one) => !one.code.startsWith('//')))
  const blamed = marks.flatMap((mark) => code.find((one) => one.code.includes(mark)) ?? [])
  return [...new Set([...blamed, ...code.filter((one) => /\bTODO\b/.test(one.code))])]
}
