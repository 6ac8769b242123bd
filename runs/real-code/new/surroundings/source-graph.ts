/** The imports between the user's own files. */

import { dirname } from 'node:path'
import { importsIn } from '../../../user-code/modules/imports-in.ts'
import type { Import } from '../../../user-code/modules/imports-in.ts'
import { isPackageFile } from '../../../user-code/modules/package-file.ts'
import { findImport } from '../../../user-code/modules/resolve-import.ts'
import { ownWork } from '../../../engine/run/heartbeat.ts'
import { workspaceSource } from './workspace-source.ts'

export interface Edge extends Import {
  readonly from: string
  /** Undefined for a package, and for what does not exist. */
  readonly file: string | undefined
}

/** Reads each file at its first use. */
export class SourceGraph {
  private readonly edges = new Map<string, readonly Edge[]>()
  private readonly files = new Map<string, string | undefined>()

  /** The source behind an import, also that of a package which is not built. */
  fileOf(id: string, from: string): string | undefined {
    const key = `${dirname(from)}\n${id}`
    if (!this.files.has(key)) {
      const file = findImport(id, from, false) ?? workspaceSource(id, from)
      this.files.set(key, file === undefined || isPackageFile(file) ? undefined : file)
    }
    return this.files.get(key)
  }

  edgesOf(from: string): readonly Edge[] {
    const complete = (each: Import): Edge => ({ ...each, from, file: this.fileOf(each.id, from) })
    const edges =
      this.edges.get(from) ??
      (isPackageFile(from) ? [] : ownWork(() => importsIn(from).map(complete)))
    this.edges.set(from, edges)
    return edges
  }

  /** These files and those that they lead to, nearest first. It stops soon after `limit` files. */
  reach(
    starts: readonly string[],
    limit = Infinity,
    follow = ({ file }: Edge): readonly string[] => (file === undefined ? [] : [file]),
  ): readonly string[] {
    const found = new Set(starts)
    for (const file of found) {
      if (found.size >= limit) break
      for (const next of this.edgesOf(file).flatMap((edge) => follow(edge))) found.add(next)
    }
    return [...found]
  }
}
