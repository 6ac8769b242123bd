/** The exports of the files around a lock, among which its services and the start of its client may be. */

import { readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { isPackageFile } from '../../../user-code/modules/package-file.ts'
import { isScript } from '../../../engine/plan/reference.ts'
import { bindingsOf, declarationOf, dottedName, exportedBy, ownFileOf } from './declarations.ts'
import type { ExportRef, Located } from './declarations.ts'
import { isClassNode, valueIn } from './signatures.ts'

export interface OwnExport {
  readonly at: Located
  readonly exported: ExportRef
}

const FILES_MAX = 30

/** A file and those that declare what it imports, the nearest first. Index files are skipped. */
export const declaringFiles = (entry: string): readonly string[] => {
  const files = new Set(isPackageFile(entry) ? [] : [entry])
  for (const file of files) {
    for (const [local, { from }] of bindingsOf(file).imports) {
      if (files.size >= FILES_MAX) break
      const other = declarationOf(file, local)?.at?.file ?? ownFileOf(from, file)
      if (other !== undefined) files.add(other)
    }
  }
  return [...files]
}

export const exportsIn = (file: string): readonly OwnExport[] =>
  [...bindingsOf(file).exports.keys()].flatMap((name) => {
    const at = exportedBy(file, name)?.at
    return at?.file === file ? { at, exported: { from: file, name } } : []
  })

/** The entities of TypeORM in those files. */
export const nearbyEntities = (entry: string): readonly ExportRef[] =>
  declaringFiles(entry)
    .flatMap(exportsIn)
    .filter(({ at }) => {
      const node = valueIn(at.node)
      const calls = isClassNode(node)
        ? (node.decorators ?? []).map((one) => one.expression)
        : [node]
      return calls.some(
        (one) => 'callee' in one && /\bEntity(?:Schema)?$/.test(dottedName(one.callee) ?? ''),
      )
    })
    .map(({ exported }) => exported)

/** The exports of those files, and of the files in the lock's folder that are named after a store. */
export const nearbyExports = (entry: string): readonly OwnExport[] => {
  const beside = (isPackageFile(entry) ? [] : readdirSync(dirname(entry)))
    .filter((name) => isScript(name) && !/\.(?:sim|test|spec|d)\./.test(name))
    .filter((name) => /redis|postgres|pg|store|repo|cache|adapter|provider/i.test(name))
    .toSorted()
    .slice(0, FILES_MAX)
    .map((name) => join(dirname(entry), name))
  return [...new Set([...declaringFiles(entry), ...beside])].flatMap(exportsIn)
}
