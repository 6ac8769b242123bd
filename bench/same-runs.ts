/** Compares the plans, hashes, verdicts and CPU time of this build with those of another one. */

import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, readdirSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads'
import { algorithms, isRealCode } from '#algorithms'
import { cpuTimeMs } from '../runs/user-code/threads/watch.ts'
import type * as Library from '../runs/api/library.ts'
import { measurePairs, PROGRAM, programIn } from './node-process.ts'

const USAGE = `npm run same-runs -- <another checkout, built> [lock …] [--seeds <n>]

Runs each lock in both builds: 100 seeds of a built-in lock or 20 of a package,
each scenario and each class of faults; built-in locks also with due times.

npm run same-runs -- <another checkout, built> --command "fuzz redlock" [--rounds <n>]

Runs whole commands in both builds in turn. It compares their output, and
prints the median ratios of CPU time and memory. The path of a checkout can
change what fits a brief report, so compare outputs with --full or --json.`

const BUNDLE = 'dist/bundle/library.js'
const PACKAGES = ['', 'postgres/', 'queues/'].map((folder) => `./test/packages/${folder}`)
/** The modules that have several locks. */
const EXPORTS: Record<string, string[]> = { 'bullmq-sigterm.sim.ts': ['forced', 'graceful'] }
const PARTS = ['plan', 'hash', 'verdicts'] as const

interface Task {
  readonly lock: string
  readonly seeds: number
}

/** A digest of each of the `PARTS`, by the name of the run. */
type Digests = Map<string, readonly string[]>

const digestOf = (value: unknown): string =>
  createHash('sha1').update(JSON.stringify(value)).digest('hex')

/** Uses only the public functions, so that the other build may have any layout. */
const runLock = async (library: typeof Library, { lock, seeds }: Task) => {
  const { drawPlan, planScenario } = library
  const [algorithm] = (await library.loadAlgorithms([lock])) as [Library.AnyAlgorithm]
  const digests: Digests = new Map()
  const beganMs = cpuTimeMs()
  for (const options of isRealCode(algorithm) ? [{}] : [{}, { due: { everyMs: 60_000 } }]) {
    const add = (name: string, plan: Library.Plan | { readonly skip: string }): void => {
      const result = 'skip' in plan ? undefined : library.run(plan, { algorithm })
      const parts = [plan, result?.hash ?? '', result?.verdicts ?? '']
      digests.set(`${name}${'due' in options ? ', due' : ''}`, parts.map(digestOf))
    }
    for (let seed = 0; seed < seeds; seed++) add(`seed ${seed}`, drawPlan(algorithm, seed, options))
    for (const one of library.scenarios) add(one.name, planScenario(one, algorithm, 0, options))
    for (const { name: under } of library.faultClasses)
      add(`under ${under}`, drawPlan(algorithm, 0, { ...options, under }))
  }
  return { digests, ms: cpuTimeMs() - beganMs }
}

const allLocks = (): readonly string[] => [
  ...algorithms.map(({ name }) => name),
  ...PACKAGES.flatMap((folder) => readdirSync(folder).map((file) => folder + file))
    .filter((path) => path.endsWith('.sim.ts'))
    .flatMap((path) => EXPORTS[basename(path)]?.map((name) => `${path}#${name}`) ?? path),
]

/** Returns the number of plans that differ. The builds take turns, so that both meet the same load. */
const compare = async (other: string, locks: readonly string[], seeds?: number) => {
  const open = (folder: string) => ({
    worker: new Worker(import.meta.filename, { workerData: resolve(folder, BUNDLE) }),
    digests: new Map() as Digests,
    ms: 0,
  })
  const [ours, theirs] = [open('.'), open(other)]
  let [plans, differing] = [0, 0]
  for (const [index, lock] of locks.entries()) {
    for (const build of index % 2 === 0 ? [ours, theirs] : [theirs, ours]) {
      build.worker.postMessage({ lock, seeds: seeds ?? (lock.includes('/') ? 20 : 100) })
      const [done] = (await once(build.worker, 'message')) as [Awaited<ReturnType<typeof runLock>>]
      build.digests = done.digests
      build.ms += done.ms
    }
    const found = [...theirs.digests].flatMap(([name, digests]) => {
      const part = PARTS.find((_, at) => ours.digests.get(name)?.[at] !== digests[at])
      return part === undefined ? [] : [`the ${part} of ${name}`]
    })
    if (found.length > 0) console.log(`${lock}: ${found.length} differ, first ${found[0]}`)
    plans += theirs.digests.size
    differing += found.length
  }
  await Promise.all([ours.worker.terminate(), theirs.worker.terminate()])
  console.log(`${locks.length} locks, ${plans} plans: ${differing} differ`)
  console.log(`CPU time: ${(ours.ms / theirs.ms).toFixed(3)} of the other build`)
  return differing
}

/** Returns whether both builds print the same. */
const compareCommand = (other: string, line: string, rounds: number): boolean => {
  const words = line.split(' ')
  const { isSame, cpu, memory } = measurePairs(
    [programIn(resolve(other)), ...words],
    [PROGRAM, ...words],
    rounds,
  )
  console.log(`${line}: ${isSame ? 'the same output' : 'the output differs'}`)
  if (rounds > 0)
    console.log(
      `  of the other build: ${cpu.toFixed(3)} of the CPU time, ${memory.toFixed(3)} of the memory`,
    )
  return isSame
}

const main = async (): Promise<number> => {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      seeds: { type: 'string' },
      command: { type: 'string', multiple: true },
      rounds: { type: 'string', default: '5' },
      help: { type: 'boolean' },
    },
  })
  const [other, ...locks] = positionals
  const seeds = values.seeds === undefined ? undefined : Number(values.seeds)
  if (other === undefined || !existsSync(join(other, BUNDLE)) || Number.isNaN(seeds)) {
    console.error(USAGE)
    return 2
  }
  const same = values.command?.map((line) => compareCommand(other, line, Number(values.rounds)))
  if (same !== undefined) return same.every(Boolean) ? 0 : 1
  return (await compare(other, locks.length > 0 ? locks : allLocks(), seeds)) === 0 ? 0 : 1
}

if (isMainThread) process.exitCode = await main()
else {
  const library = (await import(pathToFileURL(workerData as string).href)) as typeof Library
  parentPort?.on('message', (task: Task) => {
    void runLock(library, task).then((done) => parentPort?.postMessage(done))
  })
}
