/** Weaker plans with fewer faults, clients, rounds or servers. */

import type { AnyAlgorithm } from '#algorithms'
import { hasOwnReplicas } from '../../engine/plan/awaited-replicas.ts'
import { groupsOf, scaledServiceOf } from '../../engine/plan/lock-setup.ts'
import type { ServerGroup } from '../../engine/plan/lock-setup.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { workloadOf } from '../../engine/workloads/index.ts'
import { renamed } from './node-names.ts'
import type { Renaming } from './node-names.ts'
import { simplerNumbers } from './simpler-numbers.ts'
import { without } from './reduction.ts'
import type { Reduction } from './reduction.ts'
import { momentsSpelledOut } from './simpler-moments.ts'
import { clientIndexesOf, withClientsAt, withScripts } from './starts.ts'

/** Fewer faults: none, half of them, one less. */
export const fewerFaults: Reduction = function* (plan) {
  const { faults } = plan
  const count = faults.length
  if (count > 1) yield { ...plan, faults: [] }
  if (count > 3) {
    const half = Math.floor(count / 2)
    yield { ...plan, faults: faults.slice(0, half) }
    yield { ...plan, faults: faults.slice(half) }
  }
  for (const index of faults.keys()) yield { ...plan, faults: without(faults, index) }
}

/** With more clients than this, many are removed at once first. */
const CLIENTS_FEW = 4

/** The indexes of the clients that the plan names, then those of the others. */
const namedFirst = (plan: Plan): readonly number[] => {
  const all = clientIndexesOf(plan)
  const text = JSON.stringify([plan.faults, plan.clocks])
  const isNamed = (index: number): boolean => text.includes(`"client-${index + 1}"`)
  return [...all.filter(isNamed), ...all.filter((index) => !isNamed(index))]
}

/** Fewer clients: only a few, or one less, without the faults that affect it or are aimed at it. */
export const fewerClients: Reduction = function* (plan, runner) {
  const { clients } = plan
  if (clients > CLIENTS_FEW) {
    for (const fewer of simplerNumbers(clients, { least: 1 }))
      yield withClientsAt(plan, namedFirst(plan).slice(0, fewer))
  }
  if (clients === 1) return
  // From the last one on, so that the others keep their names and their random choices.
  for (let index = clients - 1; index >= Math.max(0, clients - CLIENTS_FEW * 2); index--) {
    const others = without(clientIndexesOf(plan), index)
    yield withClientsAt(plan, others)
    const spelledOut = momentsSpelledOut(plan, runner, `client-${index + 1}`)
    if (spelledOut !== undefined) yield withClientsAt(spelledOut, others)
  }
}

/** A client with a script does one job less. The others keep their times, so that the faults still hit. */
export const fewerJobs: Reduction = function* (plan) {
  const { scripts = [] } = plan.workload
  for (const [client, jobs] of [...scripts.entries()].toReversed())
    if (jobs.length > 1) yield withScripts(plan, scripts.with(client, jobs.slice(0, -1)))
}

export const fewerRounds: Reduction = function* (plan) {
  for (const rounds of simplerNumbers(plan.rounds, { least: 1 })) yield { ...plan, rounds }
}

/** The servers whose number can be chosen. */
const scaledGroup = (plan: Plan, algorithm: AnyAlgorithm): ServerGroup | undefined =>
  groupsOf(algorithm, plan.servers).find(({ service }) => service === scaledServiceOf(algorithm))

/** Useful numbers of servers: a majority needs at least three, and an even number is no better than one less. */
const serverCounts = (plan: Plan, algorithm: AnyAlgorithm): readonly (number | undefined)[] => {
  const now = scaledGroup(plan, algorithm)?.nodes.length
  const usual = scaledGroup({ ...plan, servers: undefined }, algorithm)?.nodes.length
  if (now === undefined || usual === undefined || hasOwnReplicas(algorithm)) return []
  const { serversMin } = workloadOf(algorithm).plans
  const isMajority = usual >= 3 && serversMin === undefined
  const least = isMajority ? 3 : Math.min(serversMin ?? 1, usual)
  const counts: (number | undefined)[] = []
  for (let count = least; count < now; count += isMajority ? 2 : 1) {
    if (count !== usual) counts.push(count)
  }
  return plan.servers === undefined ? counts : [undefined, ...counts]
}

const withServers = (plan: Plan, algorithm: AnyAlgorithm, servers: number | undefined): Plan => {
  const { servers: _before, ...rest } = plan
  const next: Plan = servers === undefined ? rest : { ...rest, servers }
  const before = scaledGroup(plan, algorithm)?.nodes ?? []
  const after = scaledGroup(next, algorithm)?.nodes ?? []
  const renaming: Renaming = (name) => {
    const index = before.indexOf(name)
    return index < 0 ? name : after[index]
  }
  return { ...next, ...renamed(plan, renaming) }
}

/** Fewer servers, if the lock allows different numbers. Those with the highest numbers are removed. */
export const fewerServers: Reduction = function* (plan, { algorithm }) {
  for (const servers of serverCounts(plan, algorithm)) yield withServers(plan, algorithm, servers)
}
