/** The methods with which an application starts an object. */

import { nodesIn } from '../../../files/syntax-tree.ts'
import { dottedName } from '../source/declarations.ts'
import type { Located } from '../source/declarations.ts'
import { declaredMembers } from '../source/member-reader.ts'
import type { Member } from '../source/member-reader.ts'
import { lineageOf, namesReachedIn } from '../source/signatures.ts'
import type { ModuleBuilder } from './module-builder.ts'
import { isOptional } from './parameter-kind.ts'
import type { ArgumentPlace } from './slots.ts'

/** The methods with which NestJS starts a provider. */
export const HOOKS = ['onModuleInit', 'onApplicationBootstrap']
const START = /^(?:connect|init|initiali[sz]e)$/

/** The methods that an application calls once before it uses an object: the hooks of NestJS, or else one such as `connect`. */
export const startsAmong = (members: readonly Member[], name = START): readonly Member[] => {
  const open = members.filter(({ kind, isPublic }) => kind === 'function' && isPublic)
  const hooks = HOOKS.flatMap((hook) => open.find((one) => one.name === hook) ?? [])
  if (hooks.length > 0 && name === START) return hooks
  const used = new Set(members.flatMap(({ at }) => nodesIn(at?.node)).map(dottedName))
  return open
    .filter(
      (one) =>
        name.test(one.name) && !used.has(`this.${one.name}`) && one.parameters.every(isOptional),
    )
    .slice(0, 1)
}

/** The names that the start of a class and these members reach; undefined if that is not known. */
export const reachedBy = (
  at: Located | undefined,
  members: readonly string[],
): ArgumentPlace['reached'] => {
  const lineage = at?.file === undefined ? [] : lineageOf(at)
  const starts = startsAmong(lineage.flatMap((one) => declaredMembers(one))).map(({ name }) => name)
  return lineage.length === 0 || members.length === 0
    ? undefined
    : namesReachedIn(lineage, [...starts, ...members])
}

/** Adds the calls that start an object. The search leaves them out if they fail. */
export const writeStarts = (to: ModuleBuilder, object: string, starts: readonly Member[]): void => {
  if (starts.length === 0 || !to.choose(`start ${object}`, [true, false])) return
  to.statements.push(...starts.map(({ name }) => `await ${object}.${name}()`))
}
