/** Tells the code of installed packages from the user's own. */

import { dirname } from 'node:path'

const PACKAGES = /[\\/]node_modules[\\/]/

/** Whether a file belongs to an installed package. */
export const isPackageFile = (file: string): boolean => PACKAGES.test(file)

/** The package in a specifier: `@scope/name` of `@scope/name/utils`. */
export const packageNameOf = (specifier: string): string =>
  specifier.split(/[\\/]/, specifier.startsWith('@') ? 2 : 1).join('/')

/** The name of the installed package to which a file belongs; undefined for the user's own code. */
export const packageWith = (file: string): string | undefined =>
  isPackageFile(file) ? packageNameOf(file.split(PACKAGES).at(-1) ?? '') : undefined

/** The folder of that package. */
export const packageFolderOf = (file: string): string | undefined =>
  /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+(?=[\\/])/.exec(file)?.[0]

/** A folder and all those that contain it, nearest first. */
export const upwards = (folder: string): readonly string[] =>
  dirname(folder) === folder ? [folder] : [folder, ...upwards(dirname(folder))]
