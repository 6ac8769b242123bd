/** Codes of two letters for guarantees and fault classes, for narrow columns. */

import { checkers } from '#checkers'
import type { GuaranteeName } from '#checkers'
import { faultClassNamed } from '../../plans/random/classes/index.ts'

export const GUARANTEE_CODES = Object.fromEntries(
  checkers
    .filter(({ about }) => about !== 'operations')
    .map(({ guarantee, code }) => [guarantee, code ?? guarantee.slice(0, 2)]),
) as Readonly<Record<GuaranteeName, string>>

export const faultCode = (name: string): string => faultClassNamed(name).code
