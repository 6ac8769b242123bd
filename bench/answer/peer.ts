/** The time until Redlock first fails under pauses, from the start of the process: with locksim, and with a test in fast-check. */

import { join, resolve } from 'node:path'
import { median } from '../measure.ts'
import { measureNode, PROGRAM, programIn } from '../node-process.ts'

const SEEDS = 21
const PEER = join(import.meta.dirname, 'fast-check-redlock.js')
const FUZZ = 'fuzz redlock --faults pause --guarantee exclusion/effect --until found --seed'

/** An argument names another checkout to measure. */
const [checkout] = process.argv.slice(2)
const program = checkout === undefined ? PROGRAM : programIn(resolve(checkout))

const measureSeed = (seed: number) => {
  const peer = measureNode([PEER, String(seed)])
  const ours = measureNode([program, ...FUZZ.split(' '), String(seed)])
  if (!peer.out.startsWith('failed') || !ours.out.includes('fix:'))
    throw new Error(`seed ${seed} gave no failure:\n${peer.out}${ours.out}`)
  return { peer, ours }
}

// The first pair fills the caches.
const [, ...pairs] = Array.from({ length: SEEDS + 1 }, (_, seed) => measureSeed(seed))
for (const [name, field] of [
  ['by the clock', 'wallMs'],
  ['CPU time', 'cpuMs'],
] as const) {
  const ratio = median(pairs.map(({ ours, peer }) => ours[field] / peer[field])).toFixed(2)
  const ms = (side: 'ours' | 'peer') => median(pairs.map((pair) => pair[side][field])).toFixed(0)
  console.log(`${name}: ${ratio} × (locksim ${ms('ours')} ms, fast-check ${ms('peer')} ms)`)
}
