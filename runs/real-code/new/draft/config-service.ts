/** Builds the `ConfigService` of NestJS, with the settings that a service reads. */

import { nameIn, nodesIn, parseFile } from '../../../files/syntax-tree.ts'
import { declarationOf, dottedName } from '../source/declarations.ts'
import { valueIn } from '../source/signatures.ts'
import type { Parameter } from '../source/signatures.ts'
import { valueFor } from '../surroundings/example-env.ts'
import { objectLiteral, stringLiteral } from '../text.ts'
import type { ModuleBuilder } from './module-builder.ts'

/** The settings that a file asks a configuration for. Those with a default keep it, unless they lead to the servers. */
const settingsIn = (file: string): readonly (readonly [string, string])[] =>
  nodesIn(parseFile(file)).flatMap((node) => {
    if (node.type !== 'CallExpression' && node.type !== 'OptionalCallExpression') return []
    if (!/(?:conf|cfg|env)\w*\.get(?:OrThrow)?$/i.test(dottedName(node.callee) ?? '')) return []
    const [first, fallback] = node.arguments
    const constant = first?.type === 'Identifier' ? declarationOf(file, first.name)?.at : undefined
    const key = nameIn(
      constant
        ? valueIn(constant.node)
        : first?.type === 'MemberExpression'
          ? first.property
          : first,
    )
    if (key === undefined) return []
    if (/(?:^|\.)redis$/.test(key))
      return [[key, `{ url: 'redis://redis', host: 'redis', port: 6379 }`] as const]
    const hasDefault = fallback !== undefined && fallback.type !== 'ObjectExpression'
    const value = hasDefault && !/(?:url|enabled)$/i.test(key) ? undefined : valueFor(key, file)
    return value === undefined
      ? []
      : [[key, /^[1-9]\d{0,9}$/.test(value) ? value : stringLiteral(value)] as const]
  })

export const NEST_CONFIG = { from: '@nestjs/config', name: 'ConfigService' }

export const configService = (to: ModuleBuilder, { name, type }: Parameter): string => {
  const settings = objectLiteral([...new Map(settingsIn(type?.file ?? to.target.file))])
  to.guesses.add(`\`${name}\` is a ConfigService with ${settings}.`)
  return `new ${to.import(NEST_CONFIG)}(${settings})« as never»`
}
