/** The services that the application passes where it wires its objects by hand, in a factory or at its start. */

import { lineOf } from '../source/callers.ts'
import { ancestorsOf } from '../source/scopes.ts'
import { canCopy, copyOf } from './copy-expression.ts'
import type { ModuleBuilder } from './module-builder.ts'
import type { ArgumentPlace } from './slots.ts'

const VALUES = new Set([
  'Identifier',
  'MemberExpression',
  'CallExpression',
  'NewExpression',
  'ObjectExpression',
])

/** Returns a function that writes what the nearest caller passes; undefined if no caller's value can be made without that caller. */
export const passedService = (to: ModuleBuilder, name: string, { callers }: ArgumentPlace) => {
  const at = callers?.passed
    .flatMap(({ origins }) => origins.filter(({ isMissing }) => isMissing !== true))
    .flatMap(({ trail }) => trail)
    .find((step) => step.path.length === 0 && VALUES.has(step.node.type) && canCopy(step))
  return (
    at &&
    ((): string => {
      to.guesses.add(`\`${name}\` is copied from ${lineOf(at)}.`)
      return to.once(at.node, () => {
        const copy = copyOf(to, at)
        const isAwaited = ancestorsOf(at)[0]?.type === 'AwaitExpression'
        return at.node.type === 'Identifier'
          ? copy
          : to.declare(name, isAwaited ? `await ${copy}` : copy)
      })
    })
  )
}
