/** Keeps an application from creating its tables at each start. That reads catalogs which are not modelled, and a dump has the tables. */

import { dirname } from 'node:path'
import type { Node } from '@babel/types'
import { readCode } from '../../../files/read-text.ts'
import { nameIn, nodesIn, parseFile } from '../../../files/syntax-tree.ts'
import { importsOf } from '../../../user-code/load/imports.ts'
import { isPackageFile } from '../../../user-code/modules/package-file.ts'
import type { ModuleBuilder } from '../draft/module-builder.ts'
import { installedVersion } from '../../../user-code/modules/installed.ts'

const SKIPS = [
  {
    from: 'typeorm',
    name: 'DataSource',
    method: 'synchronize',
    write: (local: string) => `${local}.prototype.synchronize = async () => {}`,
  },
  {
    from: 'sequelize',
    name: 'Model',
    method: 'sync',
    write: (local: string) => `Object.assign(${local}, { sync: async () => {} })`,
  },
] as const

/** A call of the method, or the option `synchronize`. One that depends on `NODE_ENV` is off, because processes run in production. */
const asksFor = (method: string, node: Node): boolean => {
  if (node.type === 'CallExpression')
    return node.callee.type === 'MemberExpression' && nameIn(node.callee.property) === method
  if (node.type !== 'ObjectProperty' || nameIn(node.key) !== 'synchronize') return false
  if (node.value.type === 'BooleanLiteral') return node.value.value
  return nodesIn(node.value).every((part) => nameIn(part) !== 'NODE_ENV')
}

const found = new WeakMap<object, Map<string, readonly (typeof SKIPS)[number][]>>()

const skipsFor = ({ files: entries, copied, target: { module } }: ModuleBuilder) => {
  const all = entries.filter((file) => !isPackageFile(file)).map((file) => importsOf(file))
  const nodes = [...new Set(all.flatMap(({ files }) => files))]
    .filter((file) => ['synchronize', '.sync('].some((word) => readCode(file).includes(word)))
    .map((file): Node | undefined => parseFile(file))
    .concat(copied.map(({ node }) => node))
  return SKIPS.filter(
    ({ from, method }) =>
      all.some(({ packages }) => packages.some((name) => name.includes(from))) &&
      // TypeORM 0.2 has no DataSource.
      installedVersion(from, dirname(module))?.startsWith('0.2.') === false &&
      nodes.some((root) => nodesIn(root).some((node) => asksFor(method, node))),
  )
}

/** Adds the statements before all others. An ORM connects first, so they also reach a start that an import has begun. */
export const skipOwnSync = (to: ModuleBuilder): void => {
  const { target, files } = to
  const known = found.get(target) ?? new Map<string, ReturnType<typeof skipsFor>>()
  const key = [...files, to.copied.length].join()
  const skips = known.get(key) ?? skipsFor(to)
  found.set(target, known.set(key, skips))
  for (const { method, write, ...exported } of skips) {
    to.statements.unshift(write(to.import(exported)))
    to.guesses.add(`\`${method}\` does nothing in a run; the tables come from \`migrations\`.`)
  }
}
