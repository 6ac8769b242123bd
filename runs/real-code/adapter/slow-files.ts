/** Names the files of a project that take most of the time to start a process, if the lock does not need them. */

import { dirname } from 'node:path'
import type { AnswerNotes, AnyLock } from '#algorithms'
import { listOf, SimulationError } from '#sim'
import { InputError } from '../../engine/plan/errors.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { runTrial } from '../../engine/runner/trial.ts'
import { relativeReference } from '../../files/module-path.ts'
import { LoadTimes } from '../node/loader/load-times.ts'
import type { ModuleFile } from '../node/loader/module-files.ts'
import { theRealm } from './backends/index.ts'
import { neededFiles } from './needed-files.ts'

/** From this time on, the start of its processes costs more than the rest of a usual run. */
const SLOW_MS = 3
const MOCKS_MAX = 4

type Times = LoadTimes['ownMs']

/** Makes the first runs of a program, and also returns how long its files took. */
export const withLoadTimes = <Result>(observe: () => Result): [Result, Times] => {
  const { modules } = theRealm()
  const { ownMs } = (modules.times = new LoadTimes())
  try {
    return [observe(), ownMs]
  } finally {
    modules.times = undefined
  }
}

const importsOf = ({ required, imported }: ModuleFile): readonly ModuleFile[] =>
  [...required.values(), ...imported.values()].filter((file) => file !== undefined)

/** A file and all that it imports of the project, if these files are replaced. */
const loadedBy = (times: Times, first: ModuleFile, mocked: readonly ModuleFile[] = []) => {
  const found = new Set([first])
  for (const file of found)
    for (const one of importsOf(file)) if (times.has(one) && !mocked.includes(one)) found.add(one)
  return [...found]
}

const loadMs = (...given: Parameters<typeof loadedBy>): number =>
  loadedBy(...given).reduce((sum, file) => sum + (given[0].get(file) ?? 0), 0)

/** The slowest files that the module cannot use, as many as it takes to save most of the time. */
const filesToMock = (times: Times, module: ModuleFile): readonly ModuleFile[] => {
  const wholeMs = loadMs(times, module)
  if (wholeMs < SLOW_MS) return []
  const files = [...times.keys()]
  const needed = neededFiles(module.path, new Set(files.map(({ path }) => path)))
  const imported = new Set(files.filter(({ path }) => needed.has(path)).flatMap(importsOf))
  const slowest = files
    .filter((file) => imported.has(file) && !needed.has(file.path))
    .toSorted((one, other) => loadMs(times, other) - loadMs(times, one))
  const choices = slowest.slice(0, MOCKS_MAX).map((_, index) => slowest.slice(0, index + 1))
  const neededIn = (mocked: readonly ModuleFile[]): number =>
    loadedBy(times, module, mocked).filter(({ path }) => needed.has(path)).length
  const isEnough = (mocked: readonly ModuleFile[]): boolean =>
    neededIn(mocked) === neededIn([]) &&
    wholeMs - loadMs(times, module, mocked) >= Math.max(SLOW_MS, (wholeMs * 2) / 3)
  return choices.find(isEnough) ?? []
}

/** What a run without faults does and sends with stubs for these files. Such a file may still change others while it loads. */
const behaviourWith = (lock: AnyLock, stubbed: readonly ModuleFile[]): string | undefined => {
  const realm = theRealm()
  realm.modules.stubbed = stubbed
  try {
    let hash = ''
    const { sent } = realm.watchRun(undefined, () => {
      hash = runTrial(new Runner(lock), { clients: 2, rounds: 1 }, {}).hash
    })
    return hash + sent
  } catch (error) {
    if (error instanceof SimulationError || error instanceof InputError) return undefined
    throw error
  } finally {
    realm.modules.stubbed = undefined
  }
}

/** The advice for the module in this file, and the line to add; undefined if it has no such files. */
export const slowFilesAdvice = (
  lock: AnyLock,
  file: string,
  times: Times,
): AnswerNotes['slowFiles'] => {
  const mocked = filesToMock(times, theRealm().modules.files.at(file))
  const behaviour = mocked.length === 0 ? undefined : behaviourWith(lock, mocked)
  if (behaviour === undefined || behaviour !== behaviourWith(lock, [])) return undefined
  const keys = mocked.map(({ path }) => relativeReference(path, dirname(file)))
  const [takes, it] = keys.length === 1 ? ['takes', 'it'] : ['take', 'them']
  return {
    text: `${listOf(keys)} ${takes} most of the time to load each simulated process, and the code under test does not use ${it}. For faster runs, add this to the export \`locksim\` of the module:`,
    line: `mocks: { ${keys.map((key) => `'${key}': 'stub'`).join(', ')} }`,
  }
}
