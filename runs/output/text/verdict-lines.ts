/** Verdicts as a table, and for each violated guarantee the clashing events and the proof. */

import { numeral } from '#checkers'
import type { Verdict } from '#checkers'
import type { FactEvent } from '#sim'
import { listed } from '../../engine/plan/wrap.ts'
import { decides, isClaimed } from '../../engine/run/outcome.ts'
import { aboutOf, signed, signLegend, signOf, statement, VERDICT_WORDS } from '../verdict-signs.ts'
import { hanging, indented, pageOf, same } from './style.ts'
import type { Claims } from '../../engine/run/outcome.ts'
import type { Style } from './style.ts'

/** The input for a report on verdicts. */
export interface VerdictsInput {
  readonly algorithm: Claims & { readonly name: string }
  readonly verdicts: readonly Verdict<string>[]
  /** The guarantee that the user named, if any. */
  readonly asked?: string | undefined
  /** Guarantees that a defect of the lock has violated. */
  readonly defective?: readonly string[] | undefined
  /** False if no documentation claims anything. */
  readonly hasClaims?: boolean
}

const GUARANTEE_COLUMNS = 21
const VERDICT_COLUMNS = 13
/** On a narrower page the evidence stands below. */
const WIDE_COLUMNS = 60

/** The name of a guarantee in a table. A star marks guarantees that the lock documents. */
export const starred = (lock: Claims, guarantee: string): string =>
  isClaimed(lock, guarantee) ? `${guarantee} *` : guarantee

/** One line per guarantee. */
export const verdictTable = (
  { algorithm, verdicts, asked, defective, hasClaims = true }: VerdictsInput,
  style: Style,
): string => {
  const { paint } = style
  const signs = verdicts.map((one) =>
    signOf(one, decides(algorithm, one.guarantee, asked, defective)),
  )
  const lines = verdicts.flatMap(({ guarantee, verdict, evidence }, index) => {
    const sign = signs[index] ?? 'unsure'
    const faint = sign === 'none' ? paint.dim : same
    const name = faint(
      (hasClaims ? starred(algorithm, guarantee) : guarantee).padEnd(GUARANTEE_COLUMNS) +
        VERDICT_WORDS[verdict].padEnd(VERDICT_COLUMNS),
    )
    const head = `${signed(sign, style)} ${name}`
    return style.columns < WIDE_COLUMNS
      ? [head.trimEnd(), ...indented(4, evidence, style, paint.dim)]
      : hanging(head, evidence, style, paint.dim)
  })
  if (!hasClaims) return pageOf(lines)
  const claims = verdicts.some(({ guarantee }) => isClaimed(algorithm, guarantee))
  const legend = signLegend(
    signs.filter((_sign, index) => verdicts[index]?.verdict === 'violated'),
    style,
    { about: aboutOf(verdicts), claims },
  )
  const notes = [
    ...(legend.length === 0 ? [] : [listed(legend)]),
    ...(claims ? [] : [`the documentation of ${algorithm.name} guarantees none of these`]),
  ]
  return pageOf([...lines, ...notes.flatMap((note) => indented(0, note, style, paint.dim))])
}

const CLASHES: Readonly<Record<string, string>> = {
  'store-read': 'reads',
  'store-written': 'writes',
  'store-refused': 'is refused',
  'service-granted': 'gets the grant',
  'service-revoked': 'loses the grant',
  granted: 'has the lock',
}

const clashText = (event: FactEvent): string => {
  const at = `(${numeral(event.atMs)} ms)`
  if (event.kind === 'decided') return `${event.node} ${event.decision}s ${event.hold} ${at}`
  if (event.kind === 'voted') return `${event.node} votes ${event.vote} ${at}`
  const actor = 'client' in event ? event.client : event.node
  const value = 'value' in event ? ` ${event.value}` : ''
  return `${actor} ${CLASHES[event.kind] ?? event.kind.replaceAll('-', ' ')}${value} ${at}`
}

/** The proofs of all violations, first those that decide. Repeated sentences are left out. */
export const proofs = (
  { algorithm, verdicts, asked, defective }: VerdictsInput,
  style: Style,
): string => {
  const { paint } = style
  const decisive = ({ guarantee }: Verdict<string>): number =>
    decides(algorithm, guarantee, asked, defective) ? 0 : 1
  const said = new Set<string>()
  return verdicts
    .filter(({ witness }) => witness !== undefined)
    .toSorted((one, other) => decisive(one) - decisive(other))
    .map((one) => {
      const { events = [], proof = [] } = one.witness ?? {}
      const fresh = proof.filter((sentence) => !said.has(sentence))
      for (const sentence of fresh) said.add(sentence)
      const sentences = fresh.length < proof.length ? ['As above.', ...fresh] : fresh
      const sign = signOf(one, decides(algorithm, one.guarantee, asked, defective))
      return pageOf([
        ...statement(sign, one.guarantee, style),
        ...hanging(paint.dim('  clash: '), listed(events.map(clashText)), style, paint.dim),
        ...sentences.flatMap((sentence) =>
          indented(2, sentence, style, sentence === proof.at(-1) ? paint.strong : same),
        ),
      ])
    })
    .join('\n')
}
