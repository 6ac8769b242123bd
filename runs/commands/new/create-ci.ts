/** `locksim new --ci`: records what a lock does today, and writes the workflow that fails when that changes. */

import { existsSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { cwd } from 'node:process'
import type { AnyAlgorithm } from '#algorithms'
import { check } from '../check/check-folder.ts'
import type { CheckRequest, CheckResult } from '../check/check-folder.ts'
import { readFolder } from '../check/folder.ts'
import { projectOf } from '../../files/manifest.ts'
import { slashed } from '../../files/module-path.ts'
import { readCode } from '../../files/read-text.ts'
import { makeWritable, writeWhole } from '../../files/text-file.ts'
import { commandLine, withoutDownload } from '../../engine/plan/repeat.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { referenceOf } from '../../engine/plan/loaded.ts'
import { isPathReference, splitReference } from '../../engine/plan/reference.ts'
import { serviceFlags } from '../../engine/plan/service-options.ts'
import { shellWord } from '../../engine/plan/shell.ts'
import { warn } from '../../engine/plan/warn.ts'
import { loadUntrusted } from '../../user-code/threads/load-untrusted.ts'
import { installForCi } from './install.ts'
import { generatorsIn, PACKAGE_MANAGERS, shardsIn, workflowTemplate } from './workflow-template.ts'
import type { CheckedProject } from './workflow-template.ts'
import { findIgnored, findUntracked } from './ignored-files.ts'
import { upwards } from '../../user-code/modules/package-file.ts'

/** The options of `locksim new --ci`. */
export interface NewCiRequest extends Pick<
  CheckRequest,
  'folder' | 'workers' | 'service' | 'signal'
> {
  /** The lock as the user named it. */
  readonly lock: string
  /** The number of machines that share the check. If left out, a new workflow has one, and an existing one stays as it is. */
  readonly shards?: number | undefined
}

/** The file of the workflow, and whether this command wrote it. */
export interface Workflow {
  readonly path: string
  readonly isNew: boolean
}

/** What was recorded and written. */
export interface NewCi {
  readonly recorded: CheckResult
  /** Undefined if nothing was recorded, because the lock's own code failed or the user interrupted it. */
  readonly workflow: Workflow | undefined
  /** The next commands, in this order. */
  readonly next: readonly string[]
}

const WORKFLOW = '.github/workflows/locks.yml'

/** The current folder and those above it in the repository. */
const foldersUpTo = (root: string): readonly string[] =>
  upwards(cwd()).filter(({ length }) => length >= root.length)

const lockFileIn = (root: string): CheckedProject['lockFile'] => {
  const names = Object.keys(PACKAGE_MANAGERS) as (keyof typeof PACKAGE_MANAGERS)[]
  for (const folder of foldersUpTo(root)) {
    const name = names.find((one) => existsSync(join(folder, one)))
    if (name !== undefined) return { name, directory: slashed(relative(root, folder)) }
  }
  return undefined
}

const shown = (path: string): string => slashed(relative(cwd(), path))

/** The repository around the current folder, and the project to check in it. */
const locate = (folder: string): { root: string; project: CheckedProject } => {
  const root = upwards(cwd()).find((one) => existsSync(join(one, '.git'))) ?? projectOf(cwd())
  const directory = slashed(relative(root, cwd()))
  return { root, project: { directory, folder: shown(folder) || '.', lockFile: lockFileIn(root) } }
}

/** A workflow before it is written. It has no text if the existing file stays. */
interface PlannedWorkflow {
  readonly path: string
  readonly text?: string
}

/**
 * An existing workflow is replaced only to change its number of shards.
 *
 * @throws InputError if that would lose what the user wrote
 */
const planWorkflow = (
  root: string,
  project: CheckedProject,
  shards?: number,
  generators: readonly string[] = [],
): PlannedWorkflow => {
  const path = shown(join(root, WORKFLOW))
  const text = workflowTemplate(project, shards, generators)
  if (!existsSync(path)) return { path, text }
  const existing = readCode(path).replaceAll('\r\n', '\n')
  if (existing.includes('npx locksim ')) {
    warn(
      `${path} downloads any package called locksim if none is installed; let it call \`npx --no locksim\``,
    )
  }
  if (generators.length > 0 && !existing.includes('prisma generate'))
    warn(`${path} needs a step before the check: ${generators.join(' && ')}`)
  if (shards === undefined || shards === shardsIn(existing)) return { path }
  const withShards = (count: number) =>
    workflowTemplate(project, count, generatorsIn(existing), existing.includes(' --cache'))
  if (existing === withShards(shardsIn(existing))) return { path, text: withShards(shards) }
  throw new InputError(
    `--shards: ${path} differs from what locksim writes, so it is not replaced; nothing was written\nmove it away, repeat this command, and copy your changes into the new file`,
  )
}

const writeWorkflow = ({ path, text }: PlannedWorkflow): Workflow => {
  if (text === undefined) return { path, isNew: false }
  makeWritable(dirname(path))
  writeWhole(path, text)
  return { path, isNew: true }
}

/** Installs locksim if CI could not, commits the files, and checks. */
const commandsAfter = (
  root: string,
  { folder, lockFile }: CheckedProject,
  workflow: string,
  modules: readonly string[] = [],
): readonly string[] => {
  const project = projectOf(cwd())
  const { name = 'package-lock.json', directory = relative(root, project) } = lockFile ?? {}
  const { commands, tarball } = installForCi(foldersUpTo(root), PACKAGE_MANAGERS[name].add)
  const files = [...modules, folder, workflow, ...(tarball === undefined ? [] : [shown(tarball)])]
  const adding = (paths: readonly string[]): string => `git add ${paths.map(shellWord).join(' ')}`
  const checking = commandLine(['check', folder])
  const manifests = [join(project, 'package.json'), join(root, directory, name)].map(shown)
  if (commands.length === 0) return [adding([...files, ...manifests.filter(existsSync)]), checking]
  warn(
    'your CI will need a copy of locksim in this repository; to add it, run the commands that are listed under "next"',
  )
  return [...commands, adding([...files, ...manifests]), withoutDownload(checking)]
}

/**
 * Records a lock in a folder, and writes the workflow unless there is one.
 *
 * @throws InputError if the lock is recorded already: recording it again would accept whatever has got worse
 */
export const createCi = async ({ lock, shards, ...request }: NewCiRequest): Promise<NewCi> => {
  const { root, project } = locate(request.folder)
  const { folder } = project
  const [loaded] = (await loadUntrusted([lock], { typed: [lock] })) as [AnyAlgorithm]
  const ignored = await findIgnored(loaded)
  const planned = planWorkflow(root, project, shards, ignored.commands)
  const only = [referenceOf(loaded)]
  makeWritable(folder)
  const known = (await readFolder(folder)).find(({ algorithm }) => only.includes(algorithm))
  const checking = commandLine(['check', folder])
  if (known?.record !== undefined) {
    const update = commandLine(['check', folder, ...serviceFlags(request.service), '--update'])
    const sharding =
      shards === undefined
        ? ''
        : `\nto change only the workflow: ${commandLine(['new', '--ci', '--shards', String(shards), '--dir', folder])}`
    throw new InputError(
      `${known.algorithm} is recorded in ${folder} already; nothing was written\nto compare it with the record: ${checking}\nto record it again: ${update}${sharding}`,
    )
  }
  const recorded = await check({ ...request, folder, only, update: true })
  if (recorded.interrupted || recorded.locks.some(({ update }) => update === undefined)) {
    return { recorded, workflow: undefined, next: [] }
  }
  const workflow = writeWorkflow(planned)
  if (ignored.files.length > 0)
    warn(
      `a checkout will lack these files of the lock, which git ignores: ${ignored.files.join(', ')}. Add a step that makes them to ${workflow.path}, or replace them with \`env\` or \`mocks\``,
    )
  const named = isPathReference(lock) ? [splitReference(lock).path] : []
  const modules = [...new Set([...named, ...(await findUntracked(loaded))].map(shown))]
  return { recorded, workflow, next: commandsAfter(root, project, workflow.path, modules) }
}

/**
 * Writes the workflow with this number of shards, for locks that are recorded already.
 *
 * @throws InputError if there are none
 */
export const shardCi = async (
  folder: string,
  shards: number,
): Promise<{ readonly workflow: Workflow; readonly next: readonly string[] }> => {
  const { root, project } = locate(folder)
  if (!existsSync(folder) || (await readFolder(folder)).length === 0) {
    throw new InputError(
      `no lock is recorded in ${project.folder}; name another folder with --dir, or a lock to record: \`npx locksim new --ci ./my-lock.sim.ts --shards ${shards}\``,
    )
  }
  const workflow = writeWorkflow(planWorkflow(root, project, shards))
  return { workflow, next: commandsAfter(root, project, workflow.path) }
}
