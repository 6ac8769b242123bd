/** Finds the declaration behind a name, through the imports and exports of a project. */

import type { Node, Program } from '@babel/types'
import { nameIn, parseFile } from '../../../files/syntax-tree.ts'
import { isPackageFile } from '../../../user-code/modules/package-file.ts'
import { resolveImport } from '../../../user-code/modules/resolve-import.ts'
import { isScript } from '../../../engine/plan/reference.ts'

/** A node with its file. The source of a loaded function has none. */
export interface Located<Kind extends Node = Node> {
  readonly node: Kind
  readonly file: string | undefined
}

/** An export of a package, or of a file with an absolute path. */
export interface ExportRef {
  readonly from: string
  readonly name: string
}

/** What a name stands for. Packages are not read, so their exports have no `at`. */
export interface Declaration {
  readonly at?: Located
  readonly exported?: ExportRef | undefined
}

/** The names at the top level of a file. A type and a value may have the same. */
interface Bindings {
  readonly locals: (readonly [name: string, node: Node])[]
  readonly imports: Map<string, ExportRef>
  /** The local name of each export. */
  readonly exports: Map<string, string>
  readonly reexported: string[]
}

/** `a.b.c` for a chain of properties. */
export const dottedName = (node: Node): string | undefined => {
  if (node.type === 'ThisExpression') return 'this'
  if (node.type === 'Identifier') return node.name
  if (node.type === 'TSNonNullExpression' || node.type === 'TSAsExpression')
    return dottedName(node.expression)
  if (node.type === 'TSQualifiedName') return `${dottedName(node.left)}.${node.right.name}`
  if (node.type !== 'MemberExpression' && node.type !== 'OptionalMemberExpression') return undefined
  const object = node.computed ? undefined : dottedName(node.object)
  return object && `${object}.${nameIn(node.property)}`
}

/** The named properties of an object literal or pattern, each with its value. */
export const propertiesIn = (node: Node): readonly (readonly [name: string, value: Node])[] =>
  node.type === 'ObjectExpression' || node.type === 'ObjectPattern'
    ? node.properties.flatMap((one) =>
        'key' in one ? [[nameIn(one.key) ?? '', 'value' in one ? one.value : one] as const] : [],
      )
    : []

/** Returns the names that a statement declares. */
const declare = (node: Node, { locals, imports }: Bindings): readonly string[] =>
  (node.type === 'VariableDeclaration' ? node.declarations : [node]).flatMap((one) => {
    if (!('id' in one) || !one.id || one.type === 'TSDeclareFunction') return []
    const name = nameIn(one.id)
    const call = 'init' in one && one.init?.type === 'CallExpression' ? one.init : undefined
    const from = nameIn(call?.callee) === 'require' ? nameIn(call?.arguments[0]) : undefined
    if (from === undefined) locals.push([name ?? '', one])
    else if (name !== undefined) imports.set(name, { from, name: 'default' })
    else
      for (const [key, local] of propertiesIn(one.id))
        imports.set(nameIn(local) ?? '', { from, name: key })
    return name ?? []
  })

const exportValue = (name: string, value: Node, bindings: Bindings): void => {
  const [local] = value.type === 'Identifier' ? [value.name] : declare(value, bindings)
  if (local === undefined) bindings.locals.push([`export ${name}`, value])
  bindings.exports.set(name, local ?? `export ${name}`)
}

const bind = (node: Node, bindings: Bindings): void => {
  const { imports, exports } = bindings
  if (node.type === 'ImportDeclaration') {
    for (const one of node.specifiers) {
      const whole = one.type === 'ImportDefaultSpecifier' ? 'default' : '*'
      const name = 'imported' in one ? (nameIn(one.imported) ?? '') : whole
      imports.set(one.local.name, { from: node.source.value, name })
    }
  } else if (node.type === 'ExportAllDeclaration') bindings.reexported.push(node.source.value)
  else if (node.type === 'ExportDefaultDeclaration')
    exportValue('default', node.declaration, bindings)
  else if (node.type === 'ExportNamedDeclaration') {
    for (const name of declare(node.declaration ?? node, bindings)) exports.set(name, name)
    for (const one of node.specifiers) {
      const [name = '', local] = [nameIn(one.exported), 'local' in one ? one.local.name : '*']
      if (node.source) imports.set(`export ${name}`, { from: node.source.value, name: local })
      exports.set(name, node.source ? `export ${name}` : local)
    }
  } else if (
    node.type === 'ExpressionStatement' &&
    node.expression.type === 'AssignmentExpression'
  ) {
    const { left, right } = node.expression
    const [isExport, name] = /^(?:module\.)?exports(?:\.(\w+))?$/.exec(dottedName(left) ?? '') ?? []
    if (isExport === undefined) return
    const parts = name === undefined ? propertiesIn(right) : []
    for (const [key, value] of parts) exportValue(key, value, bindings)
    exportValue(name ?? 'default', right, bindings)
  } else declare(node, bindings)
}

const known = new WeakMap<Program, Bindings>()

/** The names that a file declares, imports and exports. */
export const bindingsOf = (file: string): Bindings => {
  const tree = parseFile(file)
  const found: Bindings = { locals: [], imports: new Map(), exports: new Map(), reexported: [] }
  if (tree !== undefined && !known.has(tree)) {
    for (const statement of tree.body) bind(statement, found)
    known.set(tree, found)
  }
  return (tree && known.get(tree)) ?? found
}

/** The source file of the project behind an import. */
export const ownFileOf = (specifier: string, importer: string): string | undefined => {
  try {
    const file = resolveImport(specifier, importer, true)
    return isScript(file) && !isPackageFile(file) ? file : undefined
  } catch {
    // It is not installed, or has only types.
    return undefined
  }
}

type Space = 'type' | 'value'

const spaceOf = ({ type }: Node): Space =>
  type === 'TSTypeAliasDeclaration' || type === 'TSInterfaceDeclaration' ? 'type' : 'value'

/** The declaration of an export. `seen` ends cycles of index files. */
export const exportedBy = (
  file: string,
  name: string,
  space: Space = 'value',
  seen = new Set<string>(),
): Declaration | undefined => {
  if (seen.has(`${file}#${name}`)) return undefined
  seen.add(`${file}#${name}`)
  const { exports, reexported } = bindingsOf(file)
  const local = exports.get(name)
  if (local !== undefined) return declarationOf(file, local, space, seen)
  for (const specifier of reexported) {
    const other = ownFileOf(specifier, file)
    const found = other === undefined ? undefined : exportedBy(other, name, space, seen)
    if (found !== undefined) return found
  }
  return undefined
}

/** The declaration of a name at the top level of a file. Of `a.b`, that is `a`, unless `a` is a module. */
export const declarationOf = (
  file: string | undefined,
  dotted: string,
  space: Space = 'value',
  seen = new Set<string>(),
): Declaration | undefined => {
  if (file === undefined) return undefined
  const [name = '', member] = dotted.split('.')
  const { locals, imports, exports } = bindingsOf(file)
  const nodes = locals.flatMap(([local, node]) => (local === name ? node : []))
  const node = nodes.find((one) => spaceOf(one) === space) ?? nodes[0]
  if (node !== undefined) {
    const [exportName] = [...exports].find(([, local]) => local === name) ?? []
    const exported = exportName === undefined ? undefined : { from: file, name: exportName }
    return { at: { file, node }, exported }
  }
  const imported = imports.get(name)
  if (imported === undefined) return undefined
  const own = ownFileOf(imported.from, file)
  const inner = imported.name === '*' ? (member ?? '') : imported.name
  const found = own === undefined ? undefined : exportedBy(own, inner, space, seen)
  return found ?? { exported: { from: own ?? imported.from, name: member ?? imported.name } }
}
