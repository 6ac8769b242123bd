/** `locksim new --ci`: records what a lock does today, and writes the workflow that fails when that changes. */

import { existsSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { cwd } from 'node:process'
import { check } from '../check/check-folder.ts'
import type { CheckRequest, CheckResult } from '../check/check-folder.ts'
import { readFolder, slashed } from '../check/folder.ts'
import { projectOf } from '../files/manifest.ts'
import { makeWritable, writeWhole } from '../files/text-file.ts'
import { commandLine, shellWord } from '../plan/repeat.ts'
import { InputError } from '../plan/errors.ts'
import { referenceOf } from '../plan/loaded.ts'
import { serviceFlags } from '../plan/service-options.ts'
import { loadWarily } from '../sandbox/threads/load-warily.ts'
import { tarballOf } from './install.ts'
import { INSTALL_BY_LOCK_FILE, workflowTemplate } from './workflow-template.ts'
import type { CheckedProject } from './workflow-template.ts'

/** The options of `locksim new --ci`. */
export interface NewCiRequest extends Pick<
  CheckRequest,
  'folder' | 'workers' | 'service' | 'signal'
> {
  /** The lock as the user named it. */
  readonly lock: string
}

/** What was recorded and written. */
export interface NewCi {
  readonly recorded: CheckResult
  /** Undefined if nothing was recorded, because the lock's own code failed or the user interrupted it. */
  readonly workflow: { readonly path: string; readonly isNew: boolean } | undefined
  /** The next commands, in this order. */
  readonly next: readonly string[]
}

const WORKFLOW = '.github/workflows/locks.yml'

/** A folder and those above it. */
const upFrom = (folder: string): readonly string[] =>
  dirname(folder) === folder ? [folder] : [folder, ...upFrom(dirname(folder))]

const lockFileIn = (root: string): CheckedProject['lockFile'] => {
  const folders = upFrom(cwd())
  const names = Object.keys(INSTALL_BY_LOCK_FILE) as (keyof typeof INSTALL_BY_LOCK_FILE)[]
  for (const folder of folders.slice(0, folders.indexOf(root) + 1)) {
    const name = names.find((one) => existsSync(join(folder, one)))
    if (name !== undefined) return { name, directory: slashed(relative(root, folder)) }
  }
  return undefined
}

const writeWorkflow = (folder: string): NonNullable<NewCi['workflow']> => {
  const root = upFrom(cwd()).find((one) => existsSync(join(one, '.git'))) ?? projectOf(cwd())
  const path = slashed(relative(cwd(), join(root, WORKFLOW)))
  if (existsSync(path)) return { path, isNew: false }
  const directory = slashed(relative(root, cwd()))
  makeWritable(dirname(path))
  writeWhole(path, workflowTemplate({ directory, folder, lockFile: lockFileIn(root) }))
  return { path, isNew: true }
}

/**
 * Records a lock in a folder, and writes the workflow unless there is one.
 *
 * @throws InputError if the lock is recorded already: recording it again would accept whatever has got worse
 */
export const createCi = async ({ lock, ...request }: NewCiRequest): Promise<NewCi> => {
  const folder = slashed(relative(cwd(), request.folder)) || '.'
  const only = (await loadWarily([lock], { typed: [lock] })).map(referenceOf)
  makeWritable(folder)
  const known = (await readFolder(folder)).find(({ algorithm }) => only.includes(algorithm))
  const checking = commandLine(['check', folder])
  if (known?.record !== undefined) {
    const update = commandLine(['check', folder, ...serviceFlags(request.service), '--update'])
    throw new InputError(
      `${known.algorithm} is recorded in ${folder} already; nothing was written\nto compare it with the record: ${checking}\nto record it again: ${update}`,
    )
  }
  const recorded = await check({ ...request, folder, only, update: true })
  if (recorded.interrupted || recorded.locks.some(({ update }) => update === undefined)) {
    return { recorded, workflow: undefined, next: [] }
  }
  const workflow = writeWorkflow(folder)
  const tarball = tarballOf(projectOf(cwd()))
  const files = [
    folder,
    workflow.path,
    ...(tarball === undefined ? [] : [relative(cwd(), tarball)]),
  ]
  return { recorded, workflow, next: [`git add ${files.map(shellWord).join(' ')}`, checking] }
}
