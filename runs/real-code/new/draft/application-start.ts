/** Finds the call with which an application connects the client that its lock imports. */

import { basename } from 'node:path'
import { declarationOf, dottedName } from '../source/declarations.ts'
import { declaredMembers } from '../source/member-reader.ts'
import { declaringFiles, exportsIn } from '../source/nearby-exports.ts'
import type { OwnExport } from '../source/nearby-exports.ts'
import {
  isClassNode,
  isFunctionNode,
  lineageOf,
  parametersOf,
  valueIn,
} from '../source/signatures.ts'
import type { Parameter } from '../source/signatures.ts'
import { argumentsFor } from './arguments.ts'
import type { Target } from './draft.ts'
import type { ModuleBuilder } from './module-builder.ts'
import { STARTED_BY } from './own-client.ts'
import { importOwn } from './services.ts'

const STORE = /redis|valkey|cache|database|db|postgres|pg|pool|client|connect|lock|source/i
const START =
  /^(?:connect|init|setup|configure|bootstrap|ensure|open|start|create|set(?=[A-Z]\w*(?:edis|lient|ool|[dD]b))|getRedis|migrate)/
const STARTS_MAX = 4

/** A call of an export, or of its member. */
interface Start extends OwnExport {
  readonly member: string
  readonly parameters: readonly Parameter[]
}

const startsOf = (own: OwnExport): readonly Start[] => {
  const { at, exported } = own
  const node = valueIn(at.node)
  if (!STORE.test(`${basename(exported.from)} ${exported.name}`)) return []
  if (isFunctionNode(node))
    return START.test(exported.name)
      ? [{ ...own, member: '', parameters: parametersOf({ ...at, node }) }]
      : []
  const maker = ('callee' in node && dottedName(node.callee)) || ''
  const ofClass = isClassNode(node) ? at : declarationOf(at.file, maker)?.at
  const members = (ofClass === undefined ? [] : lineageOf(ofClass)).flatMap((one) => [
    ...declaredMembers(one, isClassNode(node)),
    ...(isClassNode(node) && declaredMembers(one, true).some(({ name }) => name === 'getInstance')
      ? declaredMembers(one).map((member) => ({ ...member, through: '.getInstance()' }))
      : []),
  ])
  const method = STARTED_BY[maker.split('.').at(-1) ?? '']
  return [
    ...members
      .filter(({ name, kind, isPublic }) => isPublic && kind === 'function' && START.test(name))
      .map((one) => ({
        ...own,
        member: `${'through' in one ? String(one.through) : ''}.${one.name}`,
        parameters: one.parameters,
      })),
    ...(method === undefined ? [] : [{ ...own, member: `.${method}`, parameters: [] }]),
  ]
}

/** A function such as `connectRedis` may do more than the `connect` of the client. */
const rankOf = ({ exported, member }: Start): number =>
  /^(?:connect|init)/.test(exported.name) ? 0 : /\.(?:connect|init)/.test(member) ? 1 : 2

const found = new WeakMap<Target, readonly Start[]>()

/** Writes none at first. The search tries them if the lock does not run. */
export const writeApplicationStart = (to: ModuleBuilder): void => {
  const { target } = to
  const starts =
    found.get(target) ??
    declaringFiles(target.file)
      .flatMap(exportsIn)
      .flatMap(startsOf)
      .toSorted((one, other) => rankOf(one) - rankOf(other))
      .slice(0, STARTS_MAX)
  found.set(target, starts)
  const start = to.choose('start of the application', [undefined, ...starts])
  if (start === undefined) return
  const called = importOwn(to, start.exported, start.at) + start.member
  const given = argumentsFor(to, start.parameters, { id: 'start', within: [start] })
  to.statements.push(`await ${called}(${given.join(', ')})`)
  to.guesses.add(
    `Your application calls ${called}() before ${target.isJob ? 'the job' : 'it uses the lock'}.`,
  )
}
