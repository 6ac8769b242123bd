/** Says what a limitation needs beyond its name: how many servers must fail, whose clocks are wrong, or that a warning is ignored. */

import { isRealCode } from '#algorithms'
import { countOf } from '#checkers'
import { listOf } from '#sim'
import type { AnyFaultPlan } from '#sim'
import type { Ending } from '../../engine/endings/endings.ts'
import { isServerCrash } from '../../engine/endings/hindrances.ts'
import { omitted } from '../../engine/plan/defaults.ts'
import { isClient } from '../../engine/plan/lock-setup.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { wrongClocksOf } from '../../engine/plan/wrong-clocks.ts'
import { lockSetupWith } from '../../engine/run/resolve-plan.ts'
import type { Fails } from '../shrink/shrink-plan.ts'
import { withoutNeedless } from './explainer.ts'
import { endsLike, observe } from './observe-run.ts'
import type { CheckTarget } from './observe-run.ts'

const nodesHitBy = (faults: readonly AnyFaultPlan[]): ReadonlySet<string> =>
  new Set(faults.flatMap((fault) => ('node' in fault ? fault.node : [])))

/** `2 of 3 servers lose their disks, and 1 more crashes`. */
const lossText = ({ faults }: Plan, servers: number): string | undefined => {
  const crashes = faults.filter(isServerCrash)
  const wiped = nodesHitBy(crashes.filter((one) => one.kind === 'crash' && one.losesDisk)).size
  const crashed = nodesHitBy(crashes).size
  if (crashed === 0 || servers === 1) return undefined
  const [lost, others] = wiped === 0 ? [crashed, 0] : [wiped, crashed - wiped]
  const [one, many] =
    wiped === 0
      ? ['restarts without its data', 'restart without their data']
      : ['loses its disk', 'lose their disks']
  const more = others === 0 ? '' : `, and ${others} more ${others === 1 ? 'crashes' : 'crash'}`
  return `${lost} of ${servers} servers ${lost === 1 ? one : many}${more}`
}

/** `the clock of 1 of 5 servers jumps`. */
const clockText = (plan: Plan, servers: number): string | undefined => {
  const changes = plan.faults.filter((one) => one.kind === 'clock')
  const nodes = [...new Set([...wrongClocksOf(plan), ...nodesHitBy(changes)])]
  if (nodes.length === 0) return undefined
  const ofClients = nodes.filter(isClient).length
  const ofServers = nodes.length - ofClients
  const whose = [
    ...(ofClients === 0 ? [] : [ofClients === 1 ? 'a client' : countOf(ofClients, 'client')]),
    ...(ofServers === 0
      ? []
      : [servers === 1 ? 'the server' : `${ofServers} of ${servers} servers`]),
  ]
  const jumps = wrongClocksOf(plan).length === 0 && changes.every(({ jumpMs }) => jumpMs)
  const drifts = [...Object.values(plan.clocks), ...changes].every(({ driftPpm }) => driftPpm)
  const [one, many] = jumps
    ? ['jumps', 'jump']
    : drifts
      ? ['drifts', 'drift']
      : ['is wrong', 'are wrong']
  return nodes.length === 1
    ? `the clock of ${listOf(whose)} ${one}`
    : `the clocks of ${listOf(whose)} ${many}`
}

/** The ways of failing whose fixed sentence does not say which machines it takes. */
const SITUATIONS: Readonly<Record<string, typeof lossText>> = {
  forgets: lossText,
  'member-forgets': lossText,
  clock: clockText,
}

/** Whether the run behind an ending can add to its fixed sentence. */
export const hasSituation = ({ way }: Ending): boolean => way === 'cut-off' || way in SITUATIONS

/** The faults that a run needs besides those that its sentence names: `, and there is a partition`. */
const othersText = ({ faults }: Plan, { name }: Ending): string => {
  const kinds = new Set(
    faults
      .filter((one) => (name === 'clock' ? one.kind !== 'clock' : !isServerCrash(one)))
      .map(({ kind }) => kind),
  )
  const [kind] = kinds
  if (kind === undefined) return ''
  const isNoun = kinds.size === 1 && ['partition', 'pause', 'crash'].includes(kind)
  return `, and there ${isNoun ? `is a ${kind}` : kinds.size === 1 ? 'is another fault' : 'are other faults'}`
}

/** The plan without needless faults, and without each wrong clock and lost disk that it does not need. */
const mildest = (plan: Plan, landed: readonly number[], fails: Fails): Plan => {
  let left = withoutNeedless(plan, landed, fails)
  const attempt = (milder: Plan): void => {
    if (fails(milder)) left = milder
  }
  for (const node of wrongClocksOf(left)) attempt({ ...left, clocks: omitted(left.clocks, node) })
  for (const [index, fault] of left.faults.entries()) {
    if (fault.kind === 'crash' && fault.losesDisk === true)
      attempt({ ...left, faults: left.faults.with(index, omitted(fault, 'losesDisk')) })
  }
  return left
}

/** Whether a model warns its holder in time, so that the plan fails only because the job goes on. */
const ignoresWarning = (target: CheckTarget, plan: Plan): boolean =>
  !isRealCode(target.runner.algorithm) &&
  !plan.workload.careful &&
  observe(target, plan).facts.some(({ kind }) => kind === 'lost') &&
  observe(target, { ...plan, workload: { ...plan.workload, careful: true } }).verdict === 'held'

/** The ending with the failures that this plan needs for it, if its name does not tell them. */
export const withSituation = (target: CheckTarget, plan: Plan, ending: Ending): Ending => {
  if (ending.way === 'cut-off' && ignoresWarning(target, plan))
    return { ...ending, situation: 'the holder is cut off, and ignores the warning' }
  const textOf = SITUATIONS[ending.way]
  if (textOf === undefined) return ending
  const { servers } = lockSetupWith(target.runner.algorithm, plan.parameters, plan.servers)
  if (textOf(plan, servers.length) === undefined) return ending
  const { ending: seen, landed } = observe(target, plan)
  const needed = seen === undefined ? plan : mildest(plan, landed, endsLike(target, seen))
  const text = textOf(needed, servers.length)
  if (text === undefined) return ending
  return { ...ending, situation: `${text}${othersText(needed, ending)}` }
}
