/** Confirms and explains a situation that has got worse, for `check`, `diff` and the matchers. */

import type { GuaranteeName } from '#checkers'
import { SimulationError } from '#sim'
import { isDefect, isRegression } from '../../engine/endings/endings.ts'
import type { Ending, EndingName, Repair } from '../../engine/endings/endings.ts'
import { handsOff } from '../../engine/endings/rules/hands-off.ts'
import { given } from '../../engine/plan/defaults.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { currentHost } from '../../engine/plan/host.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { leaseOf } from '../../engine/run/resolve-plan.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { checkersFor } from '../../engine/workloads/index.ts'
import { situationWords } from '../../plans/systematic/situation-words.ts'
import { diagnose } from '../diagnosis/diagnose.ts'
import { observe } from '../diagnosis/observe-run.ts'
import { ASPECTS, aspectsIn, GUARANTEES_OF } from '../examine/aspects.ts'
import type { Aspect } from '../examine/aspects.ts'
import type { SuspectSituation } from '../examine/situations.ts'
import { counterexampleOf } from '../shrink/explain.ts'
import { removeNeedless } from '../shrink/shrink-plan.ts'
import type { Fails } from '../shrink/shrink-plan.ts'
import { neighboursOf } from '../shrink/similar-plans.ts'
import { byNumbers } from './answer.ts'
import type { Finding } from './answer.ts'

/** A counterexample in a situation that the old version survived. */
export interface WorseSituation extends Finding {
  /** What has got worse, as a clause: `when the holder is cut off, it used to …`. */
  readonly worsened: string
}

/** What is known of the failures of the old version. */
export interface EarlierFailures {
  /** The keys of its defects. */
  readonly defects: readonly string[]
  /** The limits that its module accepted. */
  readonly accepts: readonly string[] | undefined
  /** The limits that it had. Only those that count as a regression are needed. */
  readonly had: readonly (string | undefined)[]
}

const changeWords = (
  { situation, aspect, wasTold }: SuspectSituation,
  guarantee: GuaranteeName,
): string => {
  const holder = situationWords(situation).startsWith('when the holder') ? 'it' : 'the holder'
  if (guarantee === 'ownership')
    return 'each client used to leave the lock of another alone, and now one ends or renews it'
  if (aspect === 'belief' && wasTold)
    return `${holder} used to learn in time that it had lost the lock, and now it keeps working`
  return {
    data: 'the data used to be safe, and now two clients work on them at once',
    belief: 'only one client used to believe that it held the lock, and now two do',
    told: `${holder} used to be told that it had lost the lock, and now it keeps working without being told`,
  }[aspect]
}

const breaksAspect =
  (runner: Runner, aspect: Aspect): Fails =>
  (plan) => {
    const checkers = checkersFor(runner.algorithm, ...GUARANTEES_OF[aspect])
    try {
      return aspectsIn(runner.run(plan, 'facts', { checkers }))[aspect] === 'broken'
    } catch (error) {
      if (error instanceof SimulationError || error instanceof InputError) return false
      throw error
    }
  }

/** Whether the owner has chosen to live with a limit that is new. One that was accepted before must not hide anything. */
const isChosen = ({ algorithm }: Runner, name: EndingName, { accepts, had }: EarlierFailures) =>
  !isDefect(name) &&
  algorithm.accepts?.includes(name) === true &&
  (accepts?.includes(name) !== true || (isRegression(name) && !had.includes(name)))

/**
 * Whether the old version also lets this stage end another hold. One harmless request more then gives a fault a new place to show
 * that, so the keys of defects decide.
 */
const isKnownIntrusion = ({ rule, breach }: Ending, { defects }: EarlierFailures): boolean =>
  rule === handsOff.name && defects.some((key) => key.startsWith(`${rule}, ${breach?.stage},`))

const RESTORE = 'handle this situation as the old version did'

/** The run may end like a limit, but the repair for that limit would not undo the edit. */
const NO_REPAIR: Repair = { text: RESTORE, brief: RESTORE, isOnlyRule: true }

const explain = (
  runner: Runner,
  suspect: SuspectSituation,
  guarantee: GuaranteeName,
  plan: Plan,
  ending: Ending | undefined,
): WorseSituation => ({
  guarantee,
  counterexample: counterexampleOf({ runner, guarantee, plan, minimal: false, everyFault: true }),
  ...given({ ending }),
  ...(!isDefect(ending?.name) && { repair: NO_REPAIR }),
  worsened: `${situationWords(suspect.situation)}, ${changeWords(suspect, guarantee)}`,
})

/** The worst aspect first, and then the situation that is the easiest to tell. */
const worstFirst = byNumbers(({ aspect, situation }: SuspectSituation) => [
  ASPECTS.indexOf(aspect),
  situationWords(situation).length,
])

/** The worst of these runs that is no coincidence, because its neighbours break the same aspect. */
export const findWorseSituation = (
  runner: Runner,
  suspects: readonly SuspectSituation[],
  earlier: EarlierFailures,
): WorseSituation | undefined =>
  currentHost().guarded(() => {
    for (const suspect of suspects.toSorted(worstFirst)) {
      const fails = breaksAspect(runner, suspect.aspect)
      const leaseMs = leaseOf(runner.algorithm, suspect.plan.parameters)
      if (!neighboursOf(suspect.plan, leaseMs).every(fails)) continue
      // With other times, the plan could become the known failure that the old version has, too.
      const { plan } = removeNeedless(runner, suspect.plan, fails)
      const guarantee = GUARANTEES_OF[suspect.aspect].find(
        (one) => observe({ runner, guarantee: one }, plan).verdict === 'violated',
      )
      if (guarantee === undefined) continue
      const ending = diagnose({ runner, guarantee }, plan)?.ending
      if (ending && (isChosen(runner, ending.name, earlier) || isKnownIntrusion(ending, earlier)))
        continue
      return explain(runner, suspect, guarantee, plan, ending)
    }
    return undefined
  })
