/** `npm run bench:wait`: the seconds that a user waits for each step, as the table of docs/project/benchmarks.md. */

import { mkdtempSync, rmSync } from 'node:fs'
import { basename, join } from 'node:path'
import { parseArgs } from 'node:util'
import { PACKAGE_FOLDER } from '../../runs/files/version.ts'
import { table } from '../../docs/generate/markdown.ts'
import { median } from '../measure.ts'
import { measureNode, PROGRAM } from '../node-process.ts'
import type { Usage } from '../node-process.ts'

const REDIS_LOCK = './bench/answer/redis-lock.sim.mjs'

/** Each step with its command. Later steps use the files that earlier ones have written to the folder. */
const stepsIn = (folder: string): Readonly<Record<string, string>> => ({
  '`new --real` on the lock of the tutorial': `new faulty --real ./test/examples/shop/src/lock.ts --dir ${folder}`,
  '`fuzz --until defect` on that lock': `fuzz ${folder}/faulty.sim.ts --until defect`,
  '`fuzz` on a correct class with `ioredis`': `fuzz ${REDIS_LOCK}`,
  '`check --update` on that class': `check ${folder} --only ${REDIS_LOCK} --update`,
  '`new --real` on a lock in PostgreSQL': `new advisory --real ./test/packages/applications/callers-transaction/lock.ts --dir ${folder}`,
  '`fuzz` on a lease in a row with `pg`': 'fuzz ./test/examples/fenced-row.sim.mjs',
  '`fuzz` on an operation with 8 requests': 'fuzz ./test/answers/operations/sized.sim.mjs#eight',
  '`fuzz` on an operation with Prisma':
    'fuzz ./test/answers/operations/libraries/wallet.sim.mjs#repaired',
  '`fuzz` on the model `redlock`': 'fuzz redlock',
  '`limit` on that model': 'limit redlock',
})

const measureRound = (): readonly (Usage & { readonly step: string })[] => {
  // Inside the checkout, so that the new modules find its packages.
  const folder = mkdtempSync(join(PACKAGE_FOLDER, 'waiting-'))
  try {
    return Object.entries(stepsIn(`./${basename(folder)}`)).map(([step, line]) => {
      const usage = measureNode([PROGRAM, ...line.split(' ')])
      console.error(`${usage.wallMs.toFixed(0)} ms, ${line}: ${usage.out.split('\n')[0]}`)
      return { step, ...usage }
    })
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

const { values } = parseArgs({ options: { rounds: { type: 'string', default: '3' } } })
const measured = Array.from({ length: Number(values.rounds) }, measureRound).flat()

const rowOf = (step: string): readonly string[] => {
  const usages = measured.filter((usage) => usage.step === step)
  const typical = (field: Exclude<keyof Usage, 'out'>): number =>
    median(usages.map((usage) => usage[field]))
  const seconds = (ms: number): string => `${(ms / 1_000).toFixed(ms < 10_000 ? 1 : 0)} s`
  return [
    step,
    seconds(typical('wallMs')),
    seconds(typical('cpuMs')),
    `${typical('mebibytes').toFixed(0)} MiB`,
  ]
}

const steps = new Set(measured.map(({ step }) => step))
console.log(table(['step', 'wait', 'CPU time', 'memory'], [...steps].map(rowOf)))
