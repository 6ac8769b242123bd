/** The advice on a defect of a lock: its evidence, its cause, its lines, and its repair if one is known. */

import { givesOf, isRealCode } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { isLiveness } from '#checkers'
import { findBackend } from '../diagnosis/planned-backend.ts'
import type { Breach, Ending } from '../../engine/endings/endings.ts'
import { repairOfBreach } from '../../engine/endings/endings.ts'
import { HINTS, UNTESTED_HINTS } from '../../engine/endings/hints.ts'
import { explainedBy } from '../../engine/endings/hold-readers.ts'
import { given } from '../../engine/plan/defaults.ts'
import { isLoaded, isTrusted } from '../../engine/plan/loaded.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { parametersOf } from '../../engine/plan/resolve.ts'
import { sharingWords } from '../../engine/plan/shared-process.ts'
import { withShortTimes } from '../../engine/plan/time-words.ts'
import { entryOf } from '../../engine/requests/context-requests.ts'
import {
  decidingRequests,
  effectOf,
  isFraming,
  withRequests,
} from '../../engine/requests/deciding-requests.ts'
import { evidenceOf } from '../../engine/requests/evidence-steps.ts'
import type { Evidence } from '../../engine/requests/evidence.ts'
import type { LoggedRequest } from '../../engine/requests/request-log.ts'
import { logUntil } from '../../engine/requests/request-log.ts'
import { measureLock } from '../../engine/runner/measure-lock.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { trialPlan } from '../../engine/runner/trial.ts'
import { clockWords } from '../shrink/cause.ts'
import { checkersFor } from '../../engine/workloads/index.ts'
import type { CheckTarget } from '../diagnosis/observe-run.ts'
import { haveSameTarget, suspectIn } from './causes/cause.ts'
import { firstCause } from './causes/index.ts'
import { storedBy } from './causes/owner-values.ts'
import { framesOf } from './code-frames.ts'
import { isTestable } from './limit-repairs.ts'
import { hintIn, ruleHint } from './run-hints.ts'
import { findServerHint } from './server-hints.ts'

const declarationText = (lock: AnyAlgorithm, { declaration }: Breach): string | undefined => {
  if (declaration === undefined) return undefined
  const { intent, inModel, inModule } = declaration
  if (!isRealCode(lock)) return inModel && `If ${intent}, say so in the lock:\n${inModel}`
  return inModule && `If ${intent}, say so in the module:\nexport const locksim = { ${inModule} }`
}

/** What holds for the whole run, as its first steps. */
const settingOf = (lock: AnyAlgorithm, plan: Plan): Evidence =>
  [
    ...sharingWords(plan, lock),
    ...clockWords(plan).map(withShortTimes),
    ...(plan.network.joinsReplies ? ['replies that arrive together come in one `data` event'] : []),
  ].map((text) => ({ atMs: 0, text }))

/** The lines that send the requests of the broken stage. If it has sent none, those of a client that runs alone. */
const linesOfStage = (
  runner: Runner,
  plan: Plan,
  { hold, stage }: Breach,
  deciding: readonly LoggedRequest[],
) => {
  const { algorithm: lock } = runner
  const own = deciding.filter(
    (one) =>
      one.hold === hold &&
      (one.verb === 'COMMIT' || !isFraming(one)) &&
      (one.stage === stage || one.stage === 'idle'),
  )
  if (stage !== 'release' || own.some((one) => one.stage === stage) || !isLoaded(lock))
    return (own.length > 0 ? own : deciding.slice(-1)).map(({ line }) => line)
  const alone = trialPlan(lock, { clients: 1, rounds: 1, parameters: plan.parameters })
  const { requests } = runner.run(alone, 'requests', { checkers: [] })
  return [...own, requests.findLast((one) => one.stage === stage)].map((one) => one?.line)
}

/** Whether two clients store the same values when they take the lock, so that no release can tell whose it is. */
const storesNoOwner = (runner: Runner, { parameters }: Plan): boolean => {
  if (measureLock(runner, parameters).carrier === 'connection') return false
  const trial = trialPlan(runner.algorithm, { clients: 2, rounds: 1, parameters })
  const { requests } = runner.run(trial, 'log', { checkers: [] })
  const [first, ...later] = requests.filter((one) => effectOf(one) === 'takes')
  const second = later.find(
    (one) => first && one.client !== first.client && haveSameTarget(one, first),
  )
  const values = storedBy(first)
  return values.length > 0 && values.every((value) => storedBy(second).includes(value))
}

/** A hint as the user of this lock can follow it; none if it would do harm here. */
const fittedHint = (runner: Runner, plan: Plan, hint: string): readonly string[] => {
  const { algorithm: lock } = runner
  if (hint === HINTS.undoAttempt && storesNoOwner(runner, plan)) return []
  if (givesOf(lock, parametersOf(lock, plan.parameters)).reentry !== true) return [hint]
  // A reentrant lock counts its holds, which one SET cannot do.
  if (hint === HINTS.expireOnlyOwn && isTrusted(lock)) return []
  if (hint !== HINTS.newValue) return [hint]
  // A built-in model stands for code that its users do not edit.
  return [isTrusted(lock) ? UNTESTED_HINTS.otherOwner : UNTESTED_HINTS.newOuterValue]
}

/** The general causes explain why a lock had two holders or none, so they do not fit these rules. */
const WITHOUT_CAUSE: readonly unknown[] = ['server-clock', 'serves-all', 'keeps-invariant']

export const adviseDefect = (target: CheckTarget, plan: Plan, ending: Ending, breach: Breach) => {
  const { runner, guarantee } = target
  const { algorithm } = runner
  const checkers = checkersFor(algorithm, explainedBy(guarantee))
  const whole = runner.run(plan, 'log', { checkers })
  const { events = [] } = whole.result.verdicts[0]?.witness ?? {}
  const failed = events.find(({ kind }) => kind === 'invariant-failed')
  const log = failed === undefined ? whole : logUntil(whole, failed)
  const { facts, requests } = log
  const isWait = isLiveness(guarantee)
  const asking =
    events.find(({ kind }) => kind === 'acquiring') ??
    facts.findLast(({ kind, atMs }) => kind === 'acquiring' && atMs <= (breach.atMs ?? Infinity))
  const waiter = isWait ? asking?.node : undefined
  const groups = decidingRequests(requests, ending, breach, waiter)
  const backend = findBackend(runner, plan)
  const deciding = groups.map(({ volley }) => volley[0])
  const ofServer = findServerHint({ target, plan, ending, backend, requests })
  // A pooler explains any reply. Otherwise the deciding requests say more than the server.
  const isPooled = ofServer === HINTS.avoidPooler
  const alone = { clients: 1, rounds: 3, parameters: plan.parameters }
  const runAlone = () => runner.run(trialPlan(algorithm, alone), 'log', { checkers: [] })
  const suspect = suspectIn(log, ending, breach, { isWait, runAlone })
  const cause = isPooled || WITHOUT_CAUSE.includes(ending.rule) ? undefined : firstCause(suspect)
  const hint = isPooled
    ? ofServer
    : cause?.excludesHints
      ? undefined
      : (hintIn(algorithm, ending, deciding, suspect) ?? ofServer ?? ruleHint(suspect, breach))
  const hints = (hint === undefined ? (cause?.repairs ?? []) : [hint]).flatMap((one) =>
    fittedHint(runner, plan, one),
  )
  const isTested =
    isTestable(backend) &&
    hints.length > 0 &&
    !hints.some((one) => Object.values<string>(UNTESTED_HINTS).includes(one))
  const blamed = cause?.requests.filter(({ hold }) => hold === breach.hold || isWait)
  // Whether a lock outlives its holder is decided by the request that takes it.
  const entry =
    ending.rule === 'dead-holder' && breach.stage === 'acquire' && !isRealCode(algorithm)
      ? entryOf(log, suspect.past, breach.hold)
      : []
  const lines =
    cause?.lines ??
    (blamed ?? (entry.length > 0 ? entry : undefined))?.map(({ line }) => line) ??
    linesOfStage(runner, plan, breach, deciding)
  // That hint asks the reader to compare the renewal with this request.
  const take = hint === HINTS.moveExpiry ? suspect.takeOf() : undefined
  const added = [...(cause?.requests ?? []), ...(take ? [take] : [])]
  // Beside a cause, other requests matter only if they have changed the lock.
  const shown = groups.filter(
    ({ volley, repeats }) =>
      cause === undefined ||
      [volley, ...repeats]
        .flat()
        .some((one) => (effectOf(one) !== 'none' && !isWait) || cause.requests.includes(one)),
  )
  return {
    repair: {
      ...repairOfBreach(breach, hints.join('; ') || undefined),
      ...(isTested && { isTested }),
      ...given({
        cause: cause?.fact,
        declaration:
          algorithm.realCode?.notes.undeclaredPermits ??
          // A cause shows that this is no intent.
          (cause && cause.mayBeMeant !== true ? undefined : declarationText(algorithm, breach)),
      }),
      frames: framesOf(
        algorithm,
        lines.some(Boolean)
          ? lines
          : deciding
              .map(({ line }) => line)
              .filter(Boolean)
              .slice(-1),
        { isExplained: cause !== undefined || isRealCode(algorithm) },
      ),
    },
    evidence: [
      ...settingOf(algorithm, plan),
      ...evidenceOf(
        log,
        withRequests(log, shown, added),
        { ...ending, breach },
        {
          events,
          isWait,
          waiter,
          alsoShown: failed !== undefined || guarantee === 'starvation' ? events : [],
          showsHolder: algorithm.realCode?.observed.holderBy !== 'told',
        },
      ),
    ],
  }
}
