/** Imports an operation in a real Node process. */

import { pathToFileURL } from 'node:url'

type Exports = Partial<Record<'setup' | 'job' | 'invariant', (argument?: unknown) => unknown>> & {
  readonly locksim?: { readonly tables?: string }
}

/** `version` is the export that has it, if the module has several. */
export const importOperation = async (file: string, version?: string): Promise<Exports> => {
  const module = (await import(pathToFileURL(file).href)) as Record<string, Exports>
  if (version === undefined) return module
  if (module[version] === undefined) throw new Error(`${file} does not export ${version}`)
  return { ...module, ...module[version] }
}
