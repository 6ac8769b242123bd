/** Finds the function that the user has named after `#`. */

import { didYouMean, InputError } from '../../../engine/plan/errors.ts'
import { commandLine } from '../../../engine/plan/repeat.ts'
import { labelOf } from '../draft/draft.ts'
import type { Candidate, Target } from '../draft/draft.ts'
import { candidatesAmong } from '../search/candidates.ts'
import type { Workbench } from '../search/workbench.ts'
import { declaredMembers, functionAt, namedCodeIn } from '../source/member-reader.ts'
import { isFunctionNode } from '../source/signatures.ts'

const FACTORY = /^(?:create|make|build|init|default$)|(?:Factory|Service)$/

/** The functions of what a factory such as `createBank` or `Bank.getInstance` returns. */
const productsOf = ({ owners, called }: Candidate): readonly Candidate[] => {
  const { at, name } = called
  if (at === undefined || !isFunctionNode(at.node)) return []
  const chain = [...owners, { ...called, isAsync: at.node.async === true }]
  const ofClass = owners[0]?.at
  if (name === 'getInstance' && ofClass) return candidatesAmong(declaredMembers(ofClass), chain)
  const inner = owners.length === 0 && FACTORY.test(name) ? namedCodeIn(at.node.body) : []
  return candidatesAmong(
    inner.map(([own, node]) => functionAt(own, { ...at, node })),
    chain,
  )
}

/** Its label, and the same with the name of the class or function behind its export. */
const labelsOf = (
  candidate: Candidate,
  exports: Readonly<Record<string, unknown>>,
): readonly string[] => {
  const [first = '', ...rest] = labelOf(candidate).split('.')
  const value = exports[first] as object | undefined
  const own = typeof value === 'function' ? value.name : value?.constructor?.name
  return [labelOf(candidate), [own, ...rest.slice(-1)].join('.')]
}

export const unnamedJobError = ({ what }: Target, names: readonly string[]): InputError =>
  new InputError(
    `name the function after the file: ${commandLine(['new', '--job', `${what}#${names[0] ?? 'myFunction'}`])}${names.length > 1 ? `\n${what} has ${names.join(', ')}` : ''}`,
  )

/** @throws InputError that lists the functions, unless exactly one has that name */
export const chooseJob = (bench: Workbench): Candidate => {
  const { what, chosen } = bench.target
  const { exports, candidates } = bench.load()
  const all = [...candidates, ...candidates.flatMap(productsOf)]
  const names = all.map(labelOf)
  if (chosen === undefined) throw unnamedJobError(bench.target, names)
  const matches = [
    all.filter((one) => labelOf(one) === chosen).slice(0, 1),
    all.filter((one) => labelsOf(one, exports).includes(chosen)),
    all.filter(
      ({ owners, called }) => owners.length === 0 && exports[called.name] === exports[chosen],
    ),
    all.filter(({ called }) => called.name === chosen),
  ].find((found) => found.length > 0)
  if (matches?.length === 1) return matches[0] as Candidate
  const meant =
    matches ??
    all.filter((one) => labelsOf(one, exports).some((label) => label.startsWith(`${chosen}.`)))
  if (meant.length > 0)
    throw new InputError(
      `${what}: "${chosen}" is not a single function; choose one: ${meant.map((one) => `#${labelOf(one)}`).join(', ')}`,
    )
  const similar = didYouMean(chosen, [...names, ...all.map(({ called }) => called.name)])
  throw new InputError(
    `${what} exports no function or public method "${chosen}"${similar}; it has ${names.join(', ') || 'none'}`,
  )
}
