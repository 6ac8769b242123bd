/** The paths that a simulated process sees: its project is in the same folder on every machine, so that runs do not depend on it. */

import { existsSync, realpathSync } from 'node:fs'
import hostPaths, { dirname, join, posix } from 'node:path'
import type { PlatformPath } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { isNativeError } from 'node:util/types'
import { packageOf } from '../../../user-code/modules/resolve-import.ts'
import { escaped } from '../../../engine/plan/regexp.ts'
import { upwards } from '../../../user-code/modules/package-file.ts'

/** The folder of each project, as simulated processes see it. */
const SHOWN = '/project'

/** A simulated process has the paths and file URLs of POSIX on every host. */
export const shownUrl = (path: string): string => pathToFileURL(path, { windows: false }).href

export const shownPathOf = (from: string | URL): string =>
  typeof from === 'string' && !from.startsWith('file:')
    ? from
    : fileURLToPath(from, { windows: false })

/** The folder of the package to which a folder belongs. Scripts may have none, but use installed packages. */
export const packageFolder = (folder: string): string => {
  const nearest = (name: string): string | undefined =>
    upwards(folder).find((each) => existsSync(join(each, name)))
  return nearest('package.json') ?? nearest('node_modules') ?? folder
}

/** The top folder of its project: of a monorepo the whole one, because its packages share files. */
export const projectFolder = (folder: string): string => {
  const isTop = (each: string): boolean => {
    const found = packageOf(each)
    return found.hasWorkspaces && found.folder === each
  }
  return upwards(folder).find(isTop) ?? packageFolder(folder)
}

/** The path from a folder to a path in it; undefined if the path is elsewhere. */
const below = (
  { relative, sep, isAbsolute }: PlatformPath,
  folder: string,
  path: string,
): string | undefined => {
  const way = relative(folder, path)
  return way === '..' || way.startsWith(`..${sep}`) || isAbsolute(way) ? undefined : way
}

/** Replaces a folder in a text, but not the beginning of a longer name. The rest of each path gets the new separator. */
const replaceFolder = (
  text: string,
  folder: string,
  by: string,
  [from, to]: readonly [string, string],
): string =>
  text.includes(folder)
    ? text.replaceAll(
        new RegExp(String.raw`${escaped(folder)}(?![\w.-])([^\s'":,]*)`, 'g'),
        (_path, rest: string) => by + rest.replaceAll(from, to),
      )
    : text

const remembered = (known: Map<string, string>, key: string, find: () => string): string => {
  const found = known.get(key) ?? find()
  known.set(key, found)
  return found
}

/** Changes the texts of an error in which Node names paths. */
const translate = (error: unknown, change: (text: string) => string): unknown => {
  if (!isNativeError(error)) return error
  const fields = error as { message: string; path?: unknown; requireStack?: unknown }
  const { message, path, requireStack } = fields
  if (change(message) !== message) fields.message = change(message)
  if (typeof path === 'string') fields.path = change(path)
  if (Array.isArray(requireStack)) fields.requireStack = requireStack.map(String).map(change)
  return error
}

/** Translates paths between the real machine and the simulated process in which a module runs. */
export class ProjectView {
  /** The folder of the project; the second one is without symbolic links. */
  private readonly folders: readonly [string, string]
  /** The current folder of the process. */
  readonly folder: string
  /** Known results of `shown` and `real`, which each process needs for each of its modules. */
  private readonly names = new Map<string, string>()
  private readonly files = new Map<string, string>()

  private readonly host: PlatformPath

  /** @param current the folders of which the first one in the project is the current one */
  constructor(folders: ProjectView['folders'], current: readonly string[], host: PlatformPath) {
    this.folders = folders
    this.host = host
    this.folder = this.shown(current.find((each) => this.wayTo(each) !== undefined) ?? folders[0])
  }

  /** The view of a module. It does not depend on the folder of the command if that is outside of its project. */
  static of(file: string): ProjectView {
    const folder = projectFolder(dirname(file))
    const current = [process.cwd(), packageFolder(dirname(file))]
    return new ProjectView([folder, realpathSync.native(folder)], current, hostPaths)
  }

  private wayTo(path: string): string | undefined {
    return this.folders
      .map((folder) => below(this.host, folder, path))
      .find((way) => way !== undefined)
  }

  /** The path under which the process sees a file. Outside of the project, `D:\a` is `/D:/a`, and `\\host\a` is `/UNC/host/a`. */
  shown(path: string): string {
    return remembered(this.names, path, () => {
      const { sep } = this.host
      const way = this.wayTo(path)
      if (way !== undefined) return posix.join(SHOWN, way.replaceAll(sep, '/'))
      return sep === '/'
        ? path
        : path.replace(/^\\\\/, '/UNC/').replace(/^\w:/, '/$&').replaceAll(sep, '/')
    })
  }

  /** The real path for one that the process uses. */
  real(path: string): string {
    return remembered(this.files, path, () => {
      const { host } = this
      const full = posix.resolve(this.folder, path)
      const way = below(posix, SHOWN, full)
      if (way !== undefined) return host.join(this.folders[0], way)
      return host.sep === '/'
        ? full
        : host.normalize(full.replace(/^\/UNC\//, '//').replace(/^\/(?=\w:)/, ''))
    })
  }

  /** Replaces the real paths in a text. */
  shownIn(text: string): string {
    return this.folders.reduceRight(
      (left, folder) => replaceFolder(left, folder, SHOWN, [this.host.sep, '/']),
      text,
    )
  }

  /** Replaces the real paths in an error. */
  shownError(error: unknown): unknown {
    return translate(error, (text) => this.shownIn(text))
  }

  /** Replaces the paths that the process sees by the real ones, for the user. */
  realError(error: unknown): unknown {
    return translate(error, (text) =>
      replaceFolder(text, SHOWN, this.folders[0], ['/', this.host.sep]),
    )
  }
}
