/** Checks that drawn plans of real code have the same hashes in any order, in new and used threads, and in two folders. */

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads'
import { RollingHash } from '#sim'
import { PACKAGE_FOLDER } from '../../../../runs/files/version.ts'
import { theRealm } from '../../../../runs/real-code/adapter/backends/index.ts'
import { run } from '../../../../runs/engine/runner/runner.ts'
import { faultClasses } from '../../../../runs/plans/random/classes/index.ts'
import { copyProject } from './copy.ts'
import { drawnPlans, packageNamed } from '../../../../bench/real-code/drawn.ts'

interface Hash {
  readonly plan: string
  readonly hash: string
}

/** Runs plans of a package in the order that `arrange` gives them, and returns their hashes in the original order. */
const hashesOf = (
  name: string,
  plans: number,
  arrange = (drawn: readonly number[]) => drawn,
): readonly Hash[] => {
  const algorithm = packageNamed(name)
  // With fewer plans than classes of faults, the packages take different ones.
  const first = plans < faultClasses.length ? name.length % (faultClasses.length - plans + 1) : 0
  const drawn = [...drawnPlans(algorithm, first + plans)].slice(first)
  const hashes: Hash[] = []
  for (const index of arrange([...drawn.keys()])) {
    const plan = drawn[index] as (typeof drawn)[number]
    const { hash } = run(plan, { algorithm, checkers: [] })
    hashes[index] = { plan: `${plan.faults[0]?.kind ?? 'no fault'}, seed ${plan.seed}`, hash }
  }
  return hashes
}

/** What the other thread runs. */
interface Task {
  readonly names: readonly string[]
  readonly plans: number
}

type Hashes = ReadonlyMap<string, readonly Hash[]>

const backwards = ({ names, plans }: Task): Hashes =>
  new Map(
    names.toReversed().map((name) => [name, hashesOf(name, plans, (drawn) => drawn.toReversed())]),
  )

/** Runs this file from a copy of the project. */
const inCopy = (folder: string, task: Task): Promise<Hashes> =>
  new Promise((resolve, reject) => {
    const path = relative(PACKAGE_FOLDER, import.meta.filename)
    const worker = new Worker(join(folder, path), { workerData: task })
    worker.once('message', resolve)
    worker.once('error', reject)
  })

/** The same, but each process evaluates its client library again. */
const withFreshModules = (name: string, plans: number): readonly Hash[] => {
  const { modules } = theRealm()
  modules.sharesClients = false
  try {
    return hashesOf(name, plans)
  } finally {
    modules.sharesClients = true
  }
}

const differences = (
  what: string,
  one: readonly Hash[],
  other: readonly Hash[],
): readonly string[] => {
  const found = one.slice(0, other.length).filter(({ hash }, index) => hash !== other[index]?.hash)
  const first = found[0]
  return first === undefined
    ? []
    : [`${found.length} of ${other.length} differ ${what}, first: ${first.plan}`]
}

const digestOf = (hashes: readonly Hash[]): string => {
  const digest = new RollingHash()
  for (const { hash } of hashes) digest.mixText(hash)
  return digest.digest()
}

/** Returns whether all hashes are the same. */
const compare = async (folder: string, task: Task, fresh: number): Promise<boolean> => {
  const { names, plans } = task
  const others = inCopy(folder, task)
  const ours = names.map((name) => hashesOf(name, plans))
  const theirs = await others
  let isSame = true
  names.forEach((name, index) => {
    const hashes = ours[index] as readonly Hash[]
    const found = [
      ...differences(
        'in another thread, order and folder',
        hashes,
        theirs.get(name) as readonly Hash[],
      ),
      ...(fresh === 0
        ? []
        : differences(
            'with fresh modules',
            hashes,
            withFreshModules(name, Math.min(fresh, plans)),
          )),
    ]
    console.log(`${name}: ${hashes.length} plans, digest ${digestOf(hashes)}`)
    for (const difference of found) console.log(`  ${difference}`)
    if (found.length > 0) isSame = false
  })
  return isSame
}

/** The arguments: the plans for each package, how many of them also run with fresh modules, and the packages. */
const main = async (): Promise<void> => {
  const [plans, fresh, ...names] = process.argv.slice(2)
  const folder = mkdtempSync(join(tmpdir(), 'locksim-elsewhere-'))
  try {
    copyProject(folder, names)
    const isSame = await compare(folder, { names, plans: Number(plans) }, Number(fresh))
    if (!isSame) process.exitCode = 1
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

if (isMainThread) await main()
else parentPort?.postMessage(backwards(workerData as Task))
