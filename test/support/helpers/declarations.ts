/** Reads the declarations of a file from its source, with their doc comments, for the generated pages. */

import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parseSync } from 'rolldown/utils'

/** A node of the syntax tree (ESTree with TypeScript). */
export interface Syntax {
  readonly type: string
  readonly start: number
  readonly end: number
  readonly [name: string]: unknown
}

/** A doc comment: its text, and what follows `@returns`. */
export interface Doc {
  readonly text: string
  readonly returns: string
}

/** A declaration in a file. */
export interface Declaration {
  readonly name: string
  readonly file: SourceFile
  readonly syntax: Syntax
}

const isSyntax = (value: unknown): value is Syntax =>
  typeof value === 'object' && value !== null && 'type' in value && 'start' in value

/** The children of a node, in order. */
export const childrenOf = (syntax: Syntax): readonly Syntax[] =>
  Object.values(syntax).flatMap((value) =>
    (Array.isArray(value) ? value : [value]).filter(isSyntax),
  )

/** The first paragraph of a comment, on one line. Others are for those who change the code. */
const plain = (comment: string): string =>
  comment
    .replace(/\n\s*\*\s*\n(?!\s*\* @)[^]*?(?=\n\s*\* @|$)/, '')
    .replace(/^\s*\* ?/gm, ' ')
    .replace(/\s+/g, ' ')
    .trim()

/** The names that a declaration defines: one, or those of `{ a, b: c }`. */
const namesIn = (id: Syntax | null | undefined): readonly string[] => {
  if (id?.type !== 'ObjectPattern') return typeof id?.['name'] === 'string' ? [id['name']] : []
  return (id['properties'] as readonly Syntax[]).flatMap((each) => namesIn(each['value'] as Syntax))
}

const ROOT = join(import.meta.dirname, '../../..')

/** The file that an import names. `#sim` and others are folders with an index, see `imports` in package.json. */
const importedPath = (importer: string, from: string): string =>
  from.startsWith('#') ? join(ROOT, from.slice(1), 'index.ts') : join(dirname(importer), from)

/** A parsed file. */
export class SourceFile {
  readonly path: string
  readonly text: string
  private readonly declared = new Map<string, Syntax>()
  /** Where an imported name comes from. */
  private readonly imported = new Map<string, { readonly path: string; readonly name: string }>()
  /** The names that this file exports from others. */
  readonly exported = new Set<string>()
  /** The files of which it exports everything. */
  private readonly forwarded: string[] = []
  private readonly docs: readonly { readonly value: string; readonly end: number }[]

  private constructor(path: string) {
    this.path = path
    this.text = readFileSync(path, 'utf8')
    const { program, comments } = parseSync(path, this.text)
    this.docs = comments.filter(({ value }) => value.startsWith('*'))
    for (const statement of program.body as unknown as readonly Syntax[]) this.add(statement)
  }

  private static readonly read = new Map<string, SourceFile>()

  /** The file at this path. Each is parsed once. */
  static at(path: string): SourceFile {
    const known = SourceFile.read.get(path)
    if (known !== undefined) return known
    const file = new SourceFile(path)
    SourceFile.read.set(path, file)
    return file
  }

  private add(statement: Syntax): void {
    if (statement.type === 'ImportDeclaration') {
      const from = (statement['source'] as unknown as { readonly value: string }).value
      for (const each of statement['specifiers'] as readonly Syntax[]) {
        const { name } = (each['imported'] ?? each['local']) as unknown as { readonly name: string }
        const local = (each['local'] as unknown as { readonly name: string }).name
        this.imported.set(local, { path: importedPath(this.path, from), name })
      }
      return
    }
    if (statement['source'] !== undefined && statement['source'] !== null) {
      this.addReexports(statement)
      return
    }
    const declaration = (statement['declaration'] ?? statement) as Syntax
    for (const each of (declaration['declarations'] as readonly Syntax[] | undefined) ?? [
      declaration,
    ]) {
      for (const name of namesIn(each['id'] as Syntax | null | undefined)) {
        this.declared.set(name, each === declaration ? statement : each)
      }
    }
  }

  private addReexports(statement: Syntax): void {
    const from = (statement['source'] as unknown as { readonly value: string }).value
    if (statement.type === 'ExportAllDeclaration') {
      this.forwarded.push(importedPath(this.path, from))
      return
    }
    for (const each of statement['specifiers'] as readonly Syntax[]) {
      const { name } = each['local'] as unknown as { readonly name: string }
      const shown = (each['exported'] as unknown as { readonly name: string }).name
      this.imported.set(shown, { path: importedPath(this.path, from), name })
      this.exported.add(shown)
    }
  }

  /** What this file exports, by the exported name. */
  exports(): ReadonlyMap<string, Declaration> {
    const found = [...this.exported, ...this.declared.keys()].map(
      (name) => [name, this.find(name)] as const,
    )
    return new Map(found.filter((each): each is [string, Declaration] => each[1] !== undefined))
  }

  /** What a name means in this file; undefined for a name of the language or of a package. */
  find(name: string): Declaration | undefined {
    const syntax = this.declared.get(name)
    if (syntax !== undefined) {
      return { name, file: this, syntax: (syntax['declaration'] as Syntax | undefined) ?? syntax }
    }
    const source = this.imported.get(name)
    if (source !== undefined) {
      return existsSync(source.path) ? SourceFile.at(source.path).find(source.name) : undefined
    }
    for (const path of this.forwarded) {
      const found = SourceFile.at(path).find(name)
      if (found !== undefined) return found
    }
    return undefined
  }

  /** The source of a node on one line, as a reader needs it. */
  codeOf({ start, end }: Syntax): string {
    return this.text
      .slice(start, end)
      .replaceAll(/\breadonly /g, '')
      .replaceAll(/(?<=[^{,|(<])\n\s+(?=\w+\??:)/g, '; ')
      .replaceAll(/\s+/g, ' ')
      .replaceAll(/([(<[]) | (?=[)>\]])|,(?= [)\]>])/g, '$1')
  }

  /** The comment right above a node. */
  docOf({ start }: Syntax): Doc | undefined {
    const doc = this.docs.findLast(
      ({ end }) => end <= start && /^\s*(?:export\s+|const\s+)*$/.test(this.text.slice(end, start)),
    )
    if (doc === undefined) return undefined
    const [text = '', returns = ''] = plain(doc.value).split(/\s*@returns /)
    return { text, returns }
  }
}
