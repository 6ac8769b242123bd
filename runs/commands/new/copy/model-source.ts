/** Reads a source file of the built-in models: what it declares, and where its other names come from. */

import { dirname, join } from 'node:path'
import type { Node, Program } from '@babel/types'
import { LocksimBug } from '#sim'
import { readCode } from '../../../files/read-text.ts'
import { isOfType, nameIn, parseFile } from '../../../files/syntax-tree.ts'

/** A name in a module, which is an absolute path or an alias such as `#sim`. */
export interface Link {
  readonly module: string
  readonly name: string
  readonly isType: boolean
}

/** A declaration at the top level of a file. */
export interface ModelPart {
  readonly file: string
  readonly name: string
  /** Its syntax, without `export`. */
  readonly node: Node
  /** The blank lines and comments before it. */
  readonly before: string
}

export interface ModelSource {
  readonly text: string
  /** The text of the comment at its top. */
  readonly about: string
  readonly declarations: readonly ModelPart[]
  /** What it imports or passes on, by the name that it has here. */
  readonly links: ReadonlyMap<string, Link>
  /** The modules of `export *`. */
  readonly passedOn: readonly string[]
}

const HEADER = /^\/\*\*(.*?)\*\//s

const moduleAt = (file: string, id: string): string =>
  id.startsWith('.') ? join(dirname(file), id) : id

const linksIn = (file: string, { body }: Program): ReadonlyMap<string, Link> => {
  const links = new Map<string, Link>()
  for (const statement of body) {
    if (!('specifiers' in statement) || !statement.source) continue
    const module = moduleAt(file, statement.source.value)
    for (const one of statement.specifiers ?? []) {
      const here = nameIn('exported' in one ? one.exported : one.local)
      const name = nameIn('imported' in one ? one.imported : 'local' in one ? one.local : undefined)
      if (here !== undefined && name !== undefined)
        links.set(here, { module, name, isType: isOfType(statement) || isOfType(one) })
    }
  }
  return links
}

const declarationsIn = (file: string, text: string, { body }: Program): readonly ModelPart[] =>
  body.flatMap((statement, index) => {
    const node = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement
    const named = node?.type === 'VariableDeclaration' ? node.declarations[0] : node
    const name = named && 'id' in named ? nameIn(named.id) : undefined
    const start = body[index - 1]?.end ?? HEADER.exec(text)?.[0].length
    const before = text.slice(start, statement.start ?? 0)
    return node && name !== undefined ? [{ file, name, node, before }] : []
  })

const read = (file: string): ModelSource => {
  const text = readCode(file)
  const tree = parseFile(file)
  if (tree === undefined) throw new LocksimBug(`${file} has a syntax error`)
  return {
    text,
    about: (HEADER.exec(text)?.[1] ?? '').replaceAll(/\s*\n\s*\*? */g, ' ').trim(),
    declarations: declarationsIn(file, text, tree),
    links: linksIn(file, tree),
    passedOn: tree.body.flatMap((one) =>
      one.type === 'ExportAllDeclaration' ? [moduleAt(file, one.source.value)] : [],
    ),
  }
}

const sources = new Map<string, ModelSource>()

/** Reads each file once, so that declarations can be compared by identity. */
export const sourceOf = (file: string): ModelSource => {
  const source = sources.get(file) ?? read(file)
  sources.set(file, source)
  return source
}

/** What a name means in a file: a declaration among the models, or a name of the simulator. Undefined for a local or global name. */
export const meaningOf = (file: string, name: string): ModelPart | Link | undefined => {
  const { declarations, links, passedOn } = sourceOf(file)
  const link = links.get(name)
  if (link !== undefined)
    return link.module.startsWith('#') ? link : meaningOf(link.module, link.name)
  return (
    declarations.find((one) => one.name === name) ??
    passedOn.map((module) => meaningOf(module, name)).find((one) => one !== undefined)
  )
}
