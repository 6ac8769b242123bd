/** The files of a lock as they were: in Git when its record was written, or in the other version of a comparison. */

import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, join, relative, resolve } from 'node:path'
import type { AnyAlgorithm } from '#algorithms'
import { moduleOf } from '../../engine/plan/loaded.ts'
import { isPathReference, isScript } from '../../engine/plan/reference.ts'
import { codeOf, hashOfCode } from '../../files/lock-code.ts'
import type { LockCode } from '../../files/lock-code.ts'
import type { EarlierFile } from './edits.ts'
import { tryGit } from './revision.ts'

/** The files of a lock that are code, with their hashes. Other files may have secrets. */
const sourcesOf = async (lock: AnyAlgorithm) =>
  Object.entries((await codeOf(lock)) ?? {}).filter(
    ([name]) => isPathReference(name) && (isScript(name) || /\.(?:sql|lua)$/.test(name)),
  )

/** So many commits of a file are searched for the recorded version. */
const COMMITS_MAX = 30

/** The version of a file with this hash, or else the one in `HEAD`. */
const findInGit = (file: string, hash: string | undefined): readonly EarlierFile[] => {
  const [folder, name] = [dirname(file), `./${basename(file)}`]
  const versionIn = (since: string): readonly EarlierFile[] => {
    const text = tryGit(folder, ['show', `${since}:${name}`])
    return text === undefined ? [] : [{ file, text, since }]
  }
  const isRecorded = ({ text }: EarlierFile): boolean => hashOfCode(text) === hash
  const inHead = versionIn('HEAD')
  if (hash === undefined || inHead.some(isRecorded)) return inHead
  const commits = tryGit(folder, ['log', `--max-count=${COMMITS_MAX}`, '--format=%h', '--', name])
  for (const commit of commits?.split('\n').filter(Boolean) ?? []) {
    const found = versionIn(commit).filter(isRecorded)
    if (found.length > 0) return found
  }
  return inHead
}

/** The files that have changed since this code was recorded, as far as Git has them. */
export const recordedFiles = async (
  lock: AnyAlgorithm,
  recorded: LockCode = {},
): Promise<readonly EarlierFile[]> =>
  (await sourcesOf(lock)).flatMap(([name, hash]) =>
    recorded[name] === hash ? [] : findInGit(resolve(name), recorded[name]),
  )

/** For each file of a lock, the one at the same place in the other version, which is called `since`. */
export const filesOfOther = async (
  lock: AnyAlgorithm,
  other: AnyAlgorithm,
  since: string,
): Promise<readonly EarlierFile[]> => {
  const [own, others] = [moduleOf(lock), moduleOf(other)]
  if (own === undefined || others === undefined) return []
  return (await sourcesOf(lock)).flatMap(([name]) => {
    const file = resolve(name)
    const earlier = file === own ? others : join(dirname(others), relative(dirname(own), file))
    return earlier !== file && existsSync(earlier)
      ? { file, text: readFileSync(earlier, 'utf8'), since }
      : []
  })
}
