/** Writes the best module for a file or a package. */

import { dirname } from 'node:path'
import { relativeReference } from '../../../files/module-path.ts'
import { didYouMean, InputError } from '../../../engine/plan/errors.ts'
import { isPathReference } from '../../../engine/plan/reference.ts'
import { ownWork } from '../../../engine/run/heartbeat.ts'
import { refuseBackendOfProject } from '../../adapter/backend-error.ts'
import { storeOf } from '../draft/client-argument.ts'
import { labelOf } from '../draft/draft.ts'
import type { Target } from '../draft/draft.ts'
import { commentOn, skeletonText } from '../draft/module-text.ts'
import { knownModule } from '../known-packages.ts'
import { refuseModule } from '../refuse.ts'
import { wantedDump } from '../source/wanted-dump.ts'
import type { WantedDump } from '../source/wanted-dump.ts'
import { inLanguage } from '../text.ts'
import { likelihoodOf } from './candidates.ts'
import { isNamed, LockSearch } from './choose-lock.ts'
import type { TriedCandidate } from './choose-lock.ts'
import { checkModule } from './final-check.ts'
import type { CheckedModule } from './final-check.ts'
import { guessesFor } from './guesses.ts'
import { linesWith, withCause } from './explain-failure.ts'
import { withGaps } from './measure-slots.ts'
import { Workbench } from './workbench.ts'

export interface WrittenModule extends CheckedModule {
  readonly guesses: readonly string[]
  /** The lines of the module to change, if it does not run. */
  readonly toChange: readonly { readonly line: number; readonly code: string }[]
  /** Set if PostgreSQL could build tables that the module lacks. */
  readonly wantedDump?: WantedDump | undefined
}

/** Saves the final text. `marks` are parts of the lines that are to blame for a problem. */
export const finish = (
  bench: Workbench,
  code: string,
  guesses: readonly string[],
  checked: CheckedModule & { readonly usedTables?: readonly string[] },
  marks: readonly string[] = [],
): WrittenModule => {
  const plain = (text: string): string => inLanguage(text, bench.target.typescript)
  const text = commentOn(guesses) + code
  bench.save(text)
  const path = relativeReference(bench.target.module)
  const { steps } = checked
  // The comment has moved the lines.
  const own =
    checked.problem?.startsWith(path) === true
      ? /^(?:, line (\d+))?: /.exec(checked.problem.slice(path.length))
      : null
  const problem =
    own === null ? checked.problem : checked.problem?.slice(path.length + own[0].length)
  const named = plain(code).split('\n')[Number(own?.[1]) - 1]?.trim()
  const toChange =
    problem === undefined && !bench.target.isJob
      ? []
      : linesWith(plain(text), named ? [named] : marks.map(plain))
  const wanted = ownWork(() => wantedDump(bench.tables, problem, checked.usedTables))
  return { steps, problem, code: checked.code, guesses, toChange, wantedDump: wanted }
}

const finishAttempt = (
  bench: Workbench,
  attempt: TriedCandidate,
  search: LockSearch,
): WrittenModule => {
  const { locks } = attempt
  const { what, file } = bench.target
  const { text: tried, built } = bench.write(attempt.draft)
  const sendsSql = built.client !== undefined || storeOf(bench.target) === 'sql'
  if (!locks && isPathReference(what)) refuseBackendOfProject(what, file, sendsSql)
  const draft = locks ? attempt.draft : withGaps(bench, attempt.draft)
  const written = bench.write(draft)
  const { text, calls, around } = written
  const problem =
    around.problem ?? (locks ? attempt.problem : withCause(bench, tried, `${attempt.problem}`))
  // If locksim has refused the run, its message says what to change, and the call is right.
  const isRefused =
    !locks && around.problem === undefined && bench.run(attempt.draft).events.length === 0
  const calling = locks
    ? [calls.call, calls.releasing ?? calls.call]
    : ['tables: ', ...(isRefused ? [] : ['const lock = ', calls.call])]
  const blamed = around.problem === undefined ? calling : ['export const locksim', ...calling]
  const guesses = guessesFor(draft, written, search, locks ? bench.run(draft).serverErrors : [])
  const lacksSql = text.includes('-- TODO')
  return finish(bench, text, guesses, { ...attempt, problem }, lacksSql ? [] : blamed)
}

/** @throws InputError if the file needs no module, or lacks the function that the user chose */
export const writeModule = (target: Target): WrittenModule => {
  const { what, chosen, module } = target
  const bench = new Workbench(target)
  const known = chosen === undefined ? knownModule(what, dirname(module)) : undefined
  if (known !== undefined) {
    bench.save(known)
    const guesses = [
      `${what} is called as its documentation shows; its options and its servers are made up.`,
    ]
    return finish(bench, known, guesses, checkModule(module, true), ['export const'])
  }

  const around = bench.around()
  const skeleton = skeletonText(target, around)
  const giveUp = (problem: string, marks?: readonly string[]) =>
    finish(bench, skeleton, around.guesses, { steps: [], problem }, marks)
  if (around.problem !== undefined) return giveUp(around.problem, ['export const locksim'])
  const { reader, candidates } = bench.load()
  if (chosen === undefined && around.settings.length === 0) refuseModule(target, candidates)

  const search = new LockSearch(bench, reader)
  const { attempts, seen } = search
  const attempt =
    search.outermost(search.firstLock(candidates)) ??
    attempts.find(({ locks }) => locks) ??
    attempts.find(({ draft }) => chosen !== undefined || likelihoodOf(draft.candidate) > 0)
  if (attempt !== undefined) return finishAttempt(bench, attempt, search)
  const names = seen.map(labelOf).join(', ') || 'none'
  if (chosen === undefined || seen.some((one) => isNamed(one, chosen)))
    return giveUp(`no public function of ${what} took a lock in a trial run; it has ${names}`)
  const similar = didYouMean(
    chosen,
    seen.map(({ called }) => called.name),
  )
  throw new InputError(`${what} has no public function "${chosen}"${similar}; it has ${names}`)
}
