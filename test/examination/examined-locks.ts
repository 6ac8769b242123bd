/** Loads the real locks in `locks/`. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { AnyAlgorithm } from '#algorithms'
import { loadAlgorithms } from '../../runs/user-code/load/load-locks.ts'

const pathOf = (name: string): string =>
  join(
    import.meta.dirname,
    'locks',
    name.endsWith('.ts') ? name : name.replace(/(#|$)/, '.sim.mjs$1'),
  )

export const examinedLock = async (name: string): Promise<AnyAlgorithm> =>
  (await loadAlgorithms([pathOf(name)]))[0] as AnyAlgorithm

export const sourceOfLock = (name: string): string => readFileSync(pathOf(name), 'utf8')
