/** Semaphores whose right answer is known. */

import type { EndingName } from '../../../runs/engine/endings/endings.ts'
import type { Truth } from './truth.ts'

const REDIS = 'semaphores.sim.mjs#'
const POSTGRES = 'semaphores-pg.sim.mjs#'

export const CORRECT_SEMAPHORES: readonly string[] = [
  ...['sorted', 'inSeconds', 'slots', 'oneTimer'].map((name) => REDIS + name),
  ...['advisory', 'lockedRows', 'leasedRows'].map((name) => POSTGRES + name),
]

/** A semaphore, the first defect that the examination finds, and its repair. */
const BROKEN: readonly (readonly [string, EndingName, RegExp | null])[] = [
  [`${REDIS}checksThenAdds`, 'granted-twice', /in one step/],
  [`${REDIS}oneTooMany`, 'granted-twice', /admits 3 clients/],
  [`${REDIS}oneTooFew`, 'nobody-gets-it', /check its limit/],
  [`${REDIS}deletesAll`, 'ends-other', /remove only that entry/],
  [`${REDIS}slotsPlainDel`, 'ends-other', /compare the owner/],
  [`${REDIS}removesNothing`, 'not-released', null],
  [`${REDIS}countsRefusals`, 'not-released', /failed attempt/],
  [`${REDIS}sharedTtl`, 'never-expires', /its own deadline/],
  [`${REDIS}waitsWithSharedTtl`, 'never-expires', /its own deadline/],
  [`${REDIS}counter`, 'never-expires', /its own deadline/],
  [`${REDIS}tokenList`, 'never-expires', /its own deadline/],
  [`${REDIS}ofPackage`, 'client-clock', /read TIME in the script/],
  [`${POSTGRES}countsThenInserts`, 'granted-twice', /in one step/],
  [`${POSTGRES}counter`, 'never-expires', /its own deadline/],
]

/** Tokens cannot protect data that several holders may write. */
const LIMITS_WITHOUT_TOKENS =
  /^(?!.*(?:→ fencing|a lock with) token).*More than 2 jobs can still run at once/

export const SEMAPHORES: readonly Truth[] = [
  ...CORRECT_SEMAPHORES.map((lock) => ({ lock, shows: LIMITS_WITHOUT_TOKENS })),
  ...BROKEN.map(([lock, defects, fix]) => ({ lock, defects, fix })),
].map((row) => ({ ...row, byExamination: true, runs: 150 }))
