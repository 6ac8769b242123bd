/** Chooses the lock by behaviour: the outermost public function that takes one in a trial run. */

import { isPathReference } from '../../../engine/plan/reference.ts'
import { ownWork } from '../../../engine/run/heartbeat.ts'
import { sqlRunnerOf } from '../../adapter/backends/postgres/transaction-handles.ts'
import { labelOf } from '../draft/draft.ts'
import type { Candidate, ModuleDraft, Target } from '../draft/draft.ts'
import { workOf } from '../draft/parameter-kind.ts'
import { callersIn, flowOf } from '../source/callers.ts'
import type { Located } from '../source/declarations.ts'
import type { MemberReader } from '../source/member-reader.ts'
import { ancestorsOf } from '../source/scopes.ts'
import { isFunctionNode } from '../source/signatures.ts'
import {
  candidatesAmong,
  encloses,
  formOfCandidate,
  inTrialOrder,
  isAsync,
  isNamedLikeLock,
  isSurelyLock,
  likelihoodOf,
  releaseCallsBack,
} from './candidates.ts'
import { chooseHandle, withPassedRelease } from './choose-handle.ts'
import { chooseLease } from './choose-lease.ts'
import { checkModule, NOBODY } from './final-check.ts'
import type { CheckedModule } from './final-check.ts'
import { findRelease } from './find-release.ts'
import { asksForLock, getRunning, PROGRESS, progressOf, variantsOf } from './get-running.ts'
import { whyNoLock } from './explain-failure.ts'
import { measureNumbersAgain, measureSlots } from './measure-slots.ts'
import { readRefusal } from './read-refusal.ts'
import { resultIn } from './trial-run.ts'
import type { Workbench } from './workbench.ts'

/** What came of one candidate. */
export interface TriedCandidate extends CheckedModule {
  readonly draft: ModuleDraft
  /** Whether it took a lock. */
  readonly locks: boolean
}

/** Limits in runs and not in seconds, so that every machine writes the same module. */
const RUNS_MAX = 70
const READINGS_MAX = 16
const OWNERS_MAX = 3

/** Whether a candidate has this name, or belongs to an export of this name. */
export const isNamed = (candidate: Candidate, name: string): boolean =>
  `.${labelOf(candidate)}.`.includes(`.${name}.`)

/** Whether a caller passes work without parameters. It then writes beside the transaction that the lock passes to it. */
const isIgnoredByCaller = (target: Target, { candidate: { called } }: ModuleDraft): boolean => {
  const { at, parameters } = called
  const place = parameters.findIndex(({ name }) => name === workOf(called))
  if (at?.file === undefined || place < 0) return false
  return ownWork(() => callersIn(target, at).of(place, '').passed)
    .flatMap(({ origins }) => origins)
    .some(({ at: { node } }) => isFunctionNode(node) && node.params.length === 0)
}

/** The locks that the project calls, and not only from its other locks, come first. */
const calledFirst = (target: Target, ordered: readonly Candidate[]): readonly Candidate[] => {
  const locks = ordered.filter(isSurelyLock)
  const isOutside = (call: Located): boolean =>
    !locks.some(({ called }) => called.at && ancestorsOf(call).includes(called.at.node))
  const isCalled = ({ called: { at } }: Candidate) =>
    at && ownWork(() => flowOf(target).begin().callsOf(at, Infinity).some(isOutside))
  return locks.length < 2 ? ordered : [...new Set([...locks.filter(isCalled), ...ordered])]
}

export class LockSearch {
  readonly attempts: TriedCandidate[] = []
  /** All functions that were seen, also those of the objects that calls returned. */
  readonly seen: Candidate[] = []
  private readonly bench: Workbench
  private readonly reader: MemberReader
  /** Failures that no reading has cured. */
  private readonly hopeless = new Set<string>()

  constructor(bench: Workbench, reader: MemberReader) {
    this.bench = bench
    this.reader = reader
  }

  /** The first candidate that is a lock. */
  firstLock(
    candidates: readonly Candidate[],
    choices: ModuleDraft['choices'] = {},
  ): TriedCandidate | undefined {
    const { chosen } = this.bench.target
    this.seen.push(...candidates)
    const named = candidates.filter((one) => chosen !== undefined && isNamed(one, chosen))
    const ordered = calledFirst(
      this.bench.target,
      inTrialOrder(named.length > 0 ? named : candidates),
    )
    const best = Math.max(...ordered.map(likelihoodOf))
    for (const candidate of ordered) {
      // Beside a function that looks like a lock, one that merely sets a key is none.
      if (this.bench.runs >= RUNS_MAX || best - likelihoodOf(candidate) > 1) break
      const draft = { candidate, form: formOfCandidate(candidate), choices, slots: {} }
      const isLikely = likelihoodOf(candidate) === best && (best > 0 || ordered.length <= 3)
      const factory = isLikely ? this.returning(draft) : draft
      const products = this.productsOf(factory)
      if (products.length === 0 && chosen !== undefined && named.length === 0) continue
      const found =
        products.length > 0
          ? this.firstLock(products, factory.choices)
          : this.attempt(draft, isLikely)
      if (found !== undefined) return found
    }
    return undefined
  }

  /** The user's own wrapper is the lock even if it does not run: a verdict on the pair inside would miss its mistakes. */
  outermost(found: TriedCandidate | undefined): TriedCandidate | undefined {
    if (found?.draft.form !== 'pair' || !isPathReference(this.bench.target.what)) return found
    const outer = this.failedBefore(found.draft).find(
      ({ draft }) => draft.form === 'wrapper' && isNamedLikeLock(draft.candidate),
    )
    const hint = `#${found.draft.candidate.called.name} after the file would test only that function`
    return outer === undefined ? found : { ...outer, problem: `${outer.problem}; ${hint}` }
  }

  /** The failed attempts with functions that call this one, or that look like a lock as well. */
  failedBefore({ candidate }: ModuleDraft): readonly TriedCandidate[] {
    return this.attempts
      .slice(
        0,
        this.attempts.findIndex(({ draft }) => draft.candidate === candidate),
      )
      .filter(
        ({ draft }) =>
          encloses(draft.candidate, candidate) ||
          (draft.form === 'wrapper' && isNamedLikeLock(draft.candidate)),
      )
  }

  /** A factory that throws may need another reading, such as the start of its application. */
  private returning(draft: ModuleDraft): ModuleDraft {
    const { bench } = this
    const returns = (one: ModuleDraft): boolean => bench.run(one).grants.length > 0
    if (draft.form !== 'pair' || this.hopeless.size > 0 || returns(draft)) return draft
    return (
      variantsOf(bench, draft, bench.run(draft))
        .slice(0, READINGS_MAX / 2)
        .find(returns) ?? draft
    )
  }

  /** The functions of what a factory returns, or the function that a curried one returns. */
  private productsOf(draft: ModuleDraft): readonly Candidate[] {
    const { bench, reader } = this
    const { owners, called } = draft.candidate
    if (owners.length >= OWNERS_MAX || progressOf(bench, draft) >= PROGRESS.asked) return []
    const [result] = bench.run({ ...draft, form: 'pair' }).grants.map(resultIn)
    const owner = { ...called, isAsync: isAsync(called) }
    const members = reader.isForeign(result) ? [] : reader.membersOf(result)
    const products = candidatesAmong(members, [...owners, owner])
    // What an async function returns without parameters is a release.
    const mayLock = (one: Candidate): boolean =>
      likelihoodOf(one) > 0 &&
      !(owner.isAsync && one.called.name === '' && one.called.parameters.length === 0)
    return products.some(mayLock) ? products : []
  }

  /** @param isLikely whether it is worth further readings, and counts as the lock even if it is broken */
  private attempt(first: ModuleDraft, isLikely: boolean): TriedCandidate | undefined {
    const { bench, hopeless } = this
    const reason = bench.run(first).failure?.message.replace(/^.*\bthrew /, '')
    const hasHope = isLikely && (reason === undefined || !hopeless.has(reason))
    const running = this.withCallback(getRunning(bench, first, hasHope ? READINGS_MAX : 0))
    const trial = bench.run(running)
    const isFreed = trial.held.some(({ isLeft }) => !isLeft)
    const locks =
      progressOf(bench, running) >=
        (isLikely && running.form === 'wrapper' ? PROGRESS.asked : PROGRESS.holds) &&
      (running.form !== 'wrapper' || asksForLock(trial) || isFreed || isLikely)
    if (!locks && hasHope && reason !== undefined) hopeless.add(reason)
    const attempt = (locks && this.completed(measureSlots(bench, running), isLikely)) || {
      draft: running,
      locks: false,
      steps: [],
      problem: whyNoLock(bench, running),
      code: trial.failure?.code,
    }
    this.attempts.push(attempt)
    // A wrapper whose work runs only once is a cache or the like, and the lock may be inside.
    const isFinal =
      attempt.problem === undefined || (attempt.locks && isNamedLikeLock(first.candidate))
    return isFinal ? attempt : undefined
  }

  /** Reads from the arguments of the callback what it is for. */
  private withCallback(draft: ModuleDraft): ModuleDraft {
    const { grants, held } = this.bench.run(draft)
    const given = grants[0]?.called?.given
    if (draft.form !== 'wrapper' || given === undefined || draft.opensTransaction === true)
      return draft
    const [first] = given
    const stays = held.every(({ isLeft }) => isLeft)
    if (
      stays &&
      (releaseCallsBack(draft.candidate) || (given.length > 0 && (first ?? null) === null))
    )
      return { ...draft, form: 'pair', callsBack: true }
    if (given.some((one) => sqlRunnerOf(one) !== undefined))
      return isIgnoredByCaller(this.bench.target, draft)
        ? draft
        : { ...draft, workGets: 'transaction' }
    return {
      ...draft,
      workGets:
        first === true ? 'flag' : stays && typeof first === 'function' ? 'release' : undefined,
    }
  }

  /** Adds the test of the result and the release; undefined if the function turns out to be no lock. */
  private completed(measured: ModuleDraft, isLikely: boolean): TriedCandidate | undefined {
    const { bench, reader } = this
    const { form, candidate } = measured
    const { refusal, excludes } =
      form === 'pair'
        ? readRefusal(bench, measured, reader)
        : { refusal: undefined, excludes: true }
    if (!excludes && !(isLikely && likelihoodOf(candidate) > 0)) return undefined
    const tested = chooseLease(
      bench,
      chooseHandle(bench, measureNumbersAgain(bench, { ...measured, refusal })),
    )
    // Without its transaction, such a lock has nothing to release either.
    const endsItself = measured.opensTransaction === true || tested.opensTransaction === true
    const release = form === 'wrapper' || endsItself ? 'none' : findRelease(bench, tested, reader)
    const check = (draft: ModuleDraft): TriedCandidate => {
      bench.save(bench.write(draft).text)
      const callsRelease = form === 'pair' && !endsItself && draft.release === release
      return { ...checkModule(bench.target.module, callsRelease, !excludes), draft, locks: true }
    }
    const draft = withPassedRelease(bench, { ...tested, release })
    const [lock, ...more] = bench.run(draft).held
    const checked = check(draft)
    if (!excludes) return checked
    // The module adds nothing to such a wrapper, so this is a defect for `fuzz` to report.
    if (checked.problem === NOBODY && form === 'wrapper' && isNamedLikeLock(candidate))
      return { ...checked, problem: undefined }
    const isUnclear = checked.steps.length === 0 && lock !== undefined && more.length > 0
    return isUnclear ? check({ ...draft, key: lock.name }) : checked
  }
}
