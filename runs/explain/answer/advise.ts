/** The advice on an ending: its repair, and for a defect the evidence on which that rests. */

import { isOperation } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { isLiveness } from '#checkers'
import { findSite } from '../../plans/fixed/lock-site.ts'
import type { Breach, Ending } from '../../engine/endings/endings.ts'
import { repairOfBreach } from '../../engine/endings/endings.ts'
import { RACE_MS } from '../../engine/endings/hindrances.ts'
import { HINTS, MODEL_HINTS } from '../../engine/endings/hints.ts'
import { explainedBy } from '../../engine/endings/hold-readers.ts'
import type { WayName } from '../../engine/endings/limit-ways.ts'
import { given } from '../../engine/plan/defaults.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { sharingWords } from '../../engine/plan/shared-process.ts'
import { decidingRequests } from '../../engine/requests/deciding-requests.ts'
import { evidenceOf } from '../../engine/requests/evidence-steps.ts'
import { traceRequests } from '../../engine/requests/traced-requests.ts'
import { clockWords } from '../shrink/cause.ts'
import { checkersFor } from '../../engine/workloads/index.ts'
import type { Explanation } from './answer.ts'
import type { CheckTarget } from '../diagnosis/observe-run.ts'
import { chooseRepair, isTestable } from './limit-repairs.ts'
import { findRepair } from './repair.ts'
import type { RepairOptions } from './repair.ts'
import { hintIn } from './run-hints.ts'
import { findServerHint } from './server-hints.ts'
import { adviseOperation } from './operation-advice.ts'

const declarationText = ({ isRealCode }: AnyAlgorithm, { declaration }: Breach) =>
  declaration &&
  (isRealCode === true
    ? `If ${declaration.intent}, say so in the module:\nexport const locksim = { ${declaration.inModule} }`
    : `If ${declaration.intent}, say so in the lock:\n${declaration.inModel}`)

/** The evidence of a defect with its rule, or the usual repair of a limit. It tries no repair. */
export const nameAdvice = (target: CheckTarget, plan: Plan, ending: Ending): Advised => {
  const { algorithm, guarantee } = target
  if (isOperation(algorithm)) return { repair: adviseOperation(algorithm, guarantee, plan, ending) }
  const { breach } = ending
  if (breach === undefined) return { repair: chooseRepair(algorithm, plan, ending.way as WayName) }
  const checkers = checkersFor(algorithm, explainedBy(guarantee))
  const { result, facts, requests } = traceRequests(plan, { algorithm, checkers })
  const { events = [] } = result.verdicts[0]?.witness ?? {}
  const isWait = isLiveness(guarantee)
  const asking =
    events.find(({ kind }) => kind === 'acquiring') ??
    facts.findLast(({ kind, atMs }) => kind === 'acquiring' && atMs <= (breach.atMs ?? Infinity))
  const waiter = isWait ? asking?.node : undefined
  // The end of the run has cut off the last replies.
  const whole = requests.filter(
    (one) => one.reply !== undefined || one.atMs < result.endedAtMs - RACE_MS,
  )
  const joined = plan.network.joinsReplies
    ? ['replies that arrive together come in one `data` event']
    : []
  const setting = [...sharingWords(plan, algorithm), ...clockWords(plan), ...joined].map(
    (text) => ({
      atMs: 0,
      text,
    }),
  )
  const groups = decidingRequests(whole, ending, breach, waiter)
  const site = findSite(algorithm, plan)
  const deciding = groups.map(({ volley }) => volley[0])
  const ofServer = findServerHint({ target, plan, ending, site, requests })
  // A pooler explains any reply. Otherwise the deciding requests say more than the server.
  const hint =
    ofServer === HINTS.avoidPooler
      ? ofServer
      : (hintIn(target, ending, deciding) ?? ofServer ?? breach.hint)
  const isTested =
    isTestable(site) && hint !== undefined && !Object.values<string>(MODEL_HINTS).includes(hint)
  return {
    repair: {
      ...repairOfBreach(breach, hint),
      ...(isTested && { isTested }),
      ...given({
        declaration: algorithm.realCode?.undeclaredPermits ?? declarationText(algorithm, breach),
      }),
    },
    evidence: [
      ...setting,
      ...evidenceOf(facts, groups, breach, {
        events,
        isWait,
        showsHolder: algorithm.holderBy !== 'told',
      }),
    ],
  }
}

/** A repair, with the evidence if it is that of a defect. */
export type Advised = Required<Pick<Explanation, 'repair'>> & Pick<Explanation, 'evidence'>

/** The same with a repair that the simulator has tried, if one holds. */
export const advise = (
  target: CheckTarget,
  plan: Plan,
  ending: Ending,
  options?: RepairOptions,
): Advised => {
  const named = nameAdvice(target, plan, ending)
  return { ...named, repair: findRepair(target, plan, ending, named.repair, options) }
}
