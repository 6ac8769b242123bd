/** Resolves a plan: looks up names, reads parameters, lists nodes. Mistakes are reported here, before the run. */

import { algorithms } from '#algorithms'
import type { AnyAlgorithm, Due, Fencing, ParameterDefinition } from '#algorithms'
import { FACT_KINDS, faults, services } from '#sim'
import type { AnyService } from '#sim'
import { dueOf, whyNoDue } from './due.ts'
import { didYouMean, InputError, unknownName } from './errors.ts'
import { fencingOf } from './fencing.ts'
import type { Parameters } from './fencing.ts'
import { lockSetupOf, nodesOfRun, withClients } from './lock-setup.ts'
import type { LockWithClients, ServerGroup } from './lock-setup.ts'
import { isPathReference } from './reference.ts'
import { loadedAlgorithm } from './loaded.ts'
import type { Plan } from './plan.ts'
import { checkOption, checkStated } from './service-options.ts'

/** A plan with all names looked up. */
export interface ResolvedPlan extends LockWithClients {
  readonly plan: Plan
  readonly fencing: Fencing
  readonly due: Due | undefined
}

/**
 * The lock with this name, or with this path if `loadAlgorithms` has loaded it.
 *
 * @throws InputError that suggests the most similar lock
 */
export const algorithmNamed = (name: string): AnyAlgorithm => {
  const found = algorithms.find((algorithm) => algorithm.name === name)
  if (found !== undefined) return found
  if (isPathReference(name)) {
    const loaded = loadedAlgorithm(name)
    if (loaded !== undefined) return loaded
    throw new InputError(
      `the lock ${name} is not loaded; call \`await loadAlgorithms(['${name}'])\` first`,
    )
  }
  const names = algorithms.map((algorithm) => algorithm.name)
  throw new InputError(
    `there is no lock "${name}"${didYouMean(name, names)}; \`locksim list algorithms\` shows them all`,
  )
}

/** Reads one value of a parameter; undefined if it is not valid. */
const readValue = (
  definition: ParameterDefinition,
  value: number | boolean | string,
): number | boolean | string | undefined => {
  switch (definition.type) {
    case 'duration':
      return typeof value === 'number' && value >= 0 && Number.isFinite(value) ? value : undefined
    case 'count':
      return typeof value === 'number' && Number.isInteger(value) && value >= 0 ? value : undefined
    case 'flag':
      return typeof value === 'boolean' ? value : undefined
    case 'choice':
      return typeof value === 'string' && definition.words.includes(value) ? value : undefined
  }
}

/** The expected value of a parameter, in words. */
export const expectedOf = (definition: ParameterDefinition): string => {
  switch (definition.type) {
    case 'duration':
      return 'a number of ms, 0 or more'
    case 'count':
      return 'a whole number, 0 or more'
    case 'flag':
      return 'true or false'
    case 'choice':
      return `one of ${definition.words.join(', ')}`
  }
}

/**
 * All parameters of a lock: the given ones, and defaults for the others.
 *
 * @throws InputError naming an unknown parameter or an invalid value
 */
export const parametersOf = (
  algorithm: AnyAlgorithm,
  given: Readonly<Record<string, number | boolean | string>>,
): Parameters => {
  const known = Object.keys(algorithm.parameters)
  const values: Record<string, number | boolean | string> = {}
  for (const [name, definition] of Object.entries(algorithm.parameters)) {
    values[name] = definition.default
  }
  for (const [name, value] of Object.entries(given)) {
    const definition = Object.hasOwn(algorithm.parameters, name)
      ? algorithm.parameters[name]
      : undefined
    if (definition === undefined) {
      throw new InputError(
        `${algorithm.name} has no parameter "${name}"${didYouMean(name, known)}; it has ${known.join(', ') || 'none'}`,
      )
    }
    const read = readValue(definition, value)
    if (read === undefined) {
      throw new InputError(
        `parameter ${name} of ${algorithm.name}: found ${JSON.stringify(value)}, expected ${expectedOf(definition)}`,
      )
    }
    values[name] = read
  }
  return values
}

/** The lease of a lock with these parameters, as in its `LockSetup`. */
export const leaseOf = (algorithm: AnyAlgorithm, given: Plan['parameters']): number =>
  lockSetupOf(algorithm, parametersOf(algorithm, given)).leaseMs

/**
 * Looks up all names in a plan.
 *
 * @throws InputError naming the field, what was found and what was expected
 */
export const resolvePlan = (plan: Plan, lock?: AnyAlgorithm): ResolvedPlan => {
  const algorithm = lock ?? algorithmNamed(plan.algorithm)
  const parameters = parametersOf(algorithm, plan.parameters)
  const setup = withClients(lockSetupOf(algorithm, parameters, plan.servers), plan.clients)
  const clocks = Object.keys(plan.clocks)
  const nodes = new Set(plan.faults.length === 0 && clocks.length === 0 ? [] : nodesOfRun(setup))

  checkFaults(plan, nodes, setup)
  for (const node of clocks) {
    if (!nodes.has(node))
      throw new InputError(`clocks: there is no node "${node}"${listOf(nodes, node)}`)
  }
  for (const [service, options] of Object.entries(plan.services)) {
    checkOptions(service, options, setup.groups)
  }
  checkStated('statedOptions', [algorithm], plan.statedOptions)
  const fencing = fencingOf(algorithm, parameters, plan.store.fencing)
  const due = dueOf(plan, algorithm)
  const why = due && whyNoDue(algorithm)
  if (why !== undefined) throw new InputError(`workload.due: not for ${algorithm.name}; ${why}`)
  return { ...setup, plan, fencing, due }
}

const checkFaults = (
  plan: Plan,
  nodes: ReadonlySet<string>,
  { clients, jobs }: LockWithClients,
): void => {
  plan.faults.forEach((fault, index) => {
    const kind = faults[fault.kind]
    const aimed = typeof fault.at === 'object' ? [fault.at.node] : []
    for (const node of [...kind.nodes(fault), ...aimed]) {
      if (!nodes.has(node)) {
        throw new InputError(`faults.${index}: there is no node "${node}"${listOf(nodes, node)}`)
      }
    }
    const signalled = kind.isSignal === true ? kind.nodes(fault) : []
    const server = signalled.find((node) => !clients.includes(node) && !jobs.includes(node))
    if (server !== undefined) {
      throw new InputError(
        `faults.${index}: ${server} is a server, and "${fault.kind}" is only for ${[...clients, ...jobs].join(', ')}; to restart a server, use "crash" with "forMs"`,
      )
    }
    if (typeof fault.at === 'object' && 'event' in fault.at) {
      const { event } = fault.at
      if (!FACT_KINDS.includes(event)) {
        throw new InputError(
          `faults.${index}.at.event: ${unknownName('kind of fact', event, FACT_KINDS)}`,
        )
      }
    }
  })
}

const checkOptions = (
  service: string,
  options: Readonly<Record<string, unknown>>,
  groups: readonly ServerGroup[],
): void => {
  if (service === services.store.name) {
    throw new InputError(
      'services.store: use the field "store" instead, e.g. "store": { "fencing": "writes" }',
    )
  }
  const definitions: Readonly<Record<string, AnyService>> = {
    ...services,
    ...Object.fromEntries(groups.map((group) => [group.service, group.definition])),
  }
  if (!Object.hasOwn(definitions, service)) {
    const names = Object.keys(definitions)
    throw new InputError(`services.${service}: ${unknownName('service', service, names)}`)
  }
  const definition = definitions[service] as AnyService
  for (const option of Object.entries(options)) {
    checkOption(`services.${service}.${option[0]}`, definition, option)
  }
}

const listOf = (nodes: ReadonlySet<string>, name: string): string => {
  const names = [...nodes]
  const shown = names.length > 12 ? [...names.slice(0, 11), '…'] : names
  return `${didYouMean(name, names)}; this run has ${shown.join(', ')}`
}
