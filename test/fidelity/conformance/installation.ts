/** Which packages a comparison still needs, and how to install them. */

import { execFileSync } from 'node:child_process'
import { accessSync, constants, existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'

/** A Debian package by its name, or a package of conda-forge for a server that Debian 12 lacks. */
type Package = string | { readonly condaForge: string }

/** The required programs or files, with their packages. A program may have a major version: `postgres 18`. */
export type Needs = Readonly<Record<string, Package>>

/** The names of packages, by their source. */
export interface Packages {
  readonly debian: readonly string[]
  readonly condaForge: readonly string[]
}

const isProgram = (file: string, major: string | undefined): boolean => {
  try {
    accessSync(file, constants.X_OK)
    if (major === undefined) return true
    return /\d+(?=\.)/.exec(execFileSync(file, ['--version'], { encoding: 'utf8' }))?.[0] === major
  } catch {
    return false
  }
}

const findOnPath = (program: string): string | undefined => {
  const [name = '', major] = program.split(' ')
  return (process.env['PATH'] ?? '')
    .split(delimiter)
    .map((folder) => join(folder, name))
    .find((file) => isProgram(file, major))
}

/** The file of a required program. Another version of it may come earlier in PATH. */
export const programFile = (program: string): string => {
  const file = findOnPath(program)
  if (file === undefined) throw new Error(`${program} is not in PATH`)
  return file
}

const bySource = (all: readonly Package[]): Packages => ({
  debian: [...new Set(all.filter((each) => typeof each === 'string'))],
  condaForge: [
    ...new Set(all.flatMap((each) => (typeof each === 'string' ? [] : each.condaForge))),
  ],
})

export const packagesOf = (needs: Needs): Packages => bySource(Object.values(needs))

/** The packages of the programs or files that are not installed. */
export const missingPackages = (needs: Needs): Packages =>
  bySource(
    Object.entries(needs)
      .filter(([what]) => (what.includes('/') ? !existsSync(what) : findOnPath(what) === undefined))
      .map(([, each]) => each),
  )

/** The commands that install what is missing; undefined if nothing is. */
export const howToInstall = (needs: Needs): string | undefined => {
  const { debian, condaForge } = missingPackages(needs)
  const commands = [
    ...(debian.length > 0 ? [`apt-get install ${debian.join(' ')}`] : []),
    ...(condaForge.length > 0 ? [`micromamba install -c conda-forge ${condaForge.join(' ')}`] : []),
  ]
  return commands.length > 0 ? commands.join(' && ') : undefined
}
