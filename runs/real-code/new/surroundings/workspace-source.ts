/** Finds the source of a package of a monorepo that is not built or not linked. */

import { existsSync, readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { manifestOfProject } from '../../../files/manifest.ts'
import { packageNameOf } from '../../../user-code/modules/package-file.ts'
import { projectFolder } from '../../node/loader/project-view.ts'
import { fileAt, isPath, packageOf } from '../../../user-code/modules/resolve-import.ts'

const DEPTH_MAX = 4
const NO_PACKAGES = /^(?:\..*|node_modules|src|dist|build)$/
const OUTPUT = /^(?:\.\/)?(?:dist|build|lib|out)\/(?:(?:esm|cjs|es|types)\/)?/

const packagesBelow = (folder: string, depth = 0): readonly string[] => [
  ...(existsSync(join(folder, 'package.json')) ? [folder] : []),
  ...(depth === DEPTH_MAX ? [] : readdirSync(folder, { withFileTypes: true }))
    .filter((entry) => entry.isDirectory() && !NO_PACKAGES.test(entry.name))
    .flatMap(({ name }) => packagesBelow(join(folder, name), depth + 1)),
]

const workspaces = new Map<string, ReadonlyMap<string | undefined, string>>()

const folderOf = (name: string, from: string): string | undefined => {
  const top = projectFolder(dirname(from))
  if (!workspaces.has(top)) {
    const folders = packageOf(top).hasWorkspaces ? packagesBelow(top) : [top]
    workspaces.set(top, new Map(folders.map((each) => [manifestOfProject(each).name, each])))
  }
  return workspaces.get(top)?.get(name)
}

/** The files that the field `exports` names for a path, under any condition. */
const exportedAs = (exports: unknown, path: string): readonly string[] => {
  if (typeof exports === 'string') return path === '.' ? [exports] : []
  return Object.entries(exports ?? {}).flatMap(([key, value]: [string, unknown]) => {
    if (!key.startsWith('.')) return exportedAs(value, path)
    const [start = '', end] = key.split('*')
    if (end === undefined) return key === path ? exportedAs(value, '.') : []
    if (!path.startsWith(start) || !path.endsWith(end)) return []
    const middle = path.slice(start.length, path.length - end.length)
    return exportedAs(value, '.').map((file) => file.replace('*', middle))
  })
}

/** The source file for an import of such a package; undefined for any other import. */
export const workspaceSource = (id: string, from: string): string | undefined => {
  const name = packageNameOf(id)
  const folder = isPath(id) ? undefined : folderOf(name, from)
  if (folder === undefined) return undefined
  const { exports, main } = manifestOfProject(folder)
  const path = `.${id.slice(name.length)}`
  return [...exportedAs(exports, path), ...exportedAs(main, path), path === '.' ? 'index' : path]
    .map((file) => file.replace(/(?:\.d)?\.[cm]?[jt]s$/, ''))
    .flatMap((file) => [file, join('src', file.replace(OUTPUT, '')), file.replace(OUTPUT, '')])
    .map((file) => fileAt(join(folder, file)))
    .find((file) => file !== undefined)
}
