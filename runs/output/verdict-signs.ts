/** How verdicts are shown: sign, colour, word and legend. To change this, change only this file. */

import { checkers, isLiveness } from '#checkers'
import type { Checker, VerdictName } from '#checkers'
import type { Campaign, Cell } from '../commands/matrix/cells.ts'
import { EXIT } from '../engine/run/outcome.ts'
import type { Outcome } from '../engine/run/outcome.ts'
import { hanging } from './text/style.ts'
import type { Glyphs, Paint, Style } from './text/style.ts'

/** The subjects of a table: locks, commit protocols or both. */
export type About = NonNullable<Checker['about']>

interface Shown {
  readonly glyphs: readonly (keyof Glyphs)[]
  readonly colour: Exclude<keyof Paint, 'client'>
  readonly word: string
  /** The text in the legend, if the word alone is not clear. */
  readonly meaning?: string
  /** The same for commit protocols. */
  readonly ofCommits?: string
}

/** The word for each verdict. Files and JSON use the names of the verdicts instead. */
export const VERDICT_WORDS = {
  held: 'held',
  violated: 'violated',
  untested: 'untested',
  inconclusive: 'inconclusive',
  'not offered': 'not offered',
} as const satisfies Readonly<Record<VerdictName, string>>

const { held, violated, untested, inconclusive, 'not offered': notOffered } = VERDICT_WORDS

const UNSAFE = {
  glyphs: ['unsafe'],
  word: violated,
  meaning: 'unsafe (e.g. two holders at once)',
  ofCommits: 'participants disagree or decide wrongly',
} as const

const STUCK = {
  glyphs: ['stuck'],
  word: violated,
  meaning: 'a client waits too long or forever',
  ofCommits: 'blocked',
} as const

/** All signs, in the order of the legend. The colour of a violation shows whether it decides the exit code. */
const SIGNS = {
  good: { glyphs: ['good'], colour: 'good', word: held },
  unsafe: { ...UNSAFE, colour: 'bad' },
  unsafeAside: { ...UNSAFE, colour: 'warn' },
  stuck: { ...STUCK, colour: 'bad' },
  stuckAside: { ...STUCK, colour: 'warn' },
  both: { glyphs: ['unsafe', 'stuck'], colour: 'bad', word: violated },
  aside: {
    glyphs: ['aside'],
    colour: 'warn',
    word: '~',
    meaning: `only undocumented guarantees ${violated}`,
  },
  limited: { glyphs: ['failed'], colour: 'warn', word: 'limit' },
  unsure: {
    glyphs: ['unsure'],
    colour: 'warn',
    word: 'unclear',
    meaning: `${untested} or ${inconclusive}`,
  },
  none: { glyphs: ['none'], colour: 'dim', word: notOffered },
  skipped: { glyphs: ['skipped'], colour: 'dim', word: 'cannot happen' },
  failed: { glyphs: ['failed'], colour: 'bad', word: 'error' },
} as const satisfies Readonly<Record<string, Shown>>

/** The name of a sign. */
export type Sign = keyof typeof SIGNS

/** The subjects of these guarantees, locks first. */
export const aboutOf = (verdicts: readonly { readonly guarantee: string }[]): readonly About[] => {
  const names = new Set(verdicts.map(({ guarantee }) => guarantee))
  const own = checkers.filter(({ guarantee }) => names.has(guarantee))
  return [...new Set(own.map(({ about = 'locks' }) => about))]
}

/** The sign for several violated guarantees: of one kind, or of both. */
export const signOfViolated = (guarantees: readonly string[]): Sign => {
  if (!guarantees.some(isLiveness)) return 'unsafe'
  return guarantees.every(isLiveness) ? 'stuck' : 'both'
}

/** The sign of one guarantee. `decides` is whether violating it decides the exit code. */
export const signOf = (
  { guarantee, verdict }: { readonly guarantee: string; readonly verdict: VerdictName },
  decides: boolean,
): Sign => {
  switch (verdict) {
    case 'held':
      return 'good'
    case 'violated':
      if (isLiveness(guarantee)) return decides ? 'stuck' : 'stuckAside'
      return decides ? 'unsafe' : 'unsafeAside'
    case 'not offered':
      return 'none'
    case 'untested':
    case 'inconclusive':
      return 'unsure'
  }
}

/** The sign of a run or a campaign as a whole. It never shows success if something was violated. */
export const signOfOutcome = ({
  exitCode,
  broken,
  undocumented,
}: {
  readonly [Field in 'broken' | 'undocumented']: readonly { readonly guarantee: string }[]
} & Pick<Outcome, 'exitCode'>): Sign => {
  switch (exitCode) {
    case EXIT.broken:
      return signOfViolated(broken.map(({ guarantee }) => guarantee))
    case EXIT.held:
      return undocumented.length > 0 ? 'aside' : 'good'
    case EXIT.inconclusive:
      return 'unsure'
    case EXIT.input:
    case EXIT.bug:
      return 'failed'
  }
}

/** The sign of one guarantee under one fault class. */
export const signOfCell = ({ result }: Campaign, cell: Cell | undefined): Sign => {
  if (result === undefined && cell?.verdict !== 'violated') return 'skipped'
  // Every run ended with an error of the lock's own code.
  return result?.runs === 0 || cell === undefined ? 'unsure' : signOf(cell, cell.decides)
}

/** Tables of locks show these liveness violations even if the lock does not document the guarantee. */
const SHOWN_ALWAYS: readonly string[] = ['deadlock-freedom', 'blocking']

/** Whether a violation has its own sign in a table of locks. */
export const isShown = ({ guarantee, decides, verdict, isOutsideAssumptions }: Cell): boolean =>
  verdict === 'violated' &&
  (decides || isOutsideAssumptions === true || SHOWN_ALWAYS.includes(guarantee))

/** The sign of a lock under one fault class, for all of its guarantees together. */
export const signOfLock = (campaign: Campaign, cells: readonly Cell[]): Sign => {
  const shown = cells.filter(isShown).map(({ guarantee }) => guarantee)
  if (shown.length > 0) return signOfViolated(shown)
  if (cells.some(({ verdict }) => verdict === 'violated')) return 'aside'
  if (campaign.result === undefined) return 'skipped'
  const deciding = cells.filter(({ decides }) => decides)
  const counting = deciding.length > 0 ? deciding : cells
  if (counting.some((cell) => signOfCell(campaign, cell) === 'good')) return 'good'
  return cells.every(({ verdict }) => verdict === 'not offered') ? 'none' : 'unsure'
}

const charactersOf = (sign: Sign, glyphs: Glyphs): string =>
  SIGNS[sign].glyphs.map((name) => glyphs[name]).join('')

/** The word of the sign in its colour, padded to the column. */
export const wordOf = (sign: Sign, { paint }: Style, columns: number): string =>
  paint[SIGNS[sign].colour](SIGNS[sign].word.padEnd(columns))

/** The sign in its colour, followed by a word if there is one. */
export const signed = (sign: Sign, { paint, glyphs }: Style, word = ''): string => {
  const characters = charactersOf(sign, glyphs)
  return paint[SIGNS[sign].colour](word === '' ? characters : `${characters} ${word}`)
}

/** Whether the sign is red. */
export const isAlarming = (sign: Sign): boolean => SIGNS[sign].colour === 'bad'

/** The width of a column: two signs and a gap. */
export const SIGN_COLUMNS = 3

/** The rest of the column after a sign. */
export const gapBehind = (sign: Sign): string =>
  ' '.repeat(SIGN_COLUMNS - SIGNS[sign].glyphs.length)

/** The sign followed by sentences, wrapped to the page. */
export const statement = (sign: Sign, text: string, style: Style): string[] =>
  hanging(`${signed(sign, style)} `, text, style, style.paint[SIGNS[sign].colour])

const meaningOf = (shown: Shown, about: About | undefined): string =>
  (about === 'commits' ? shown.ofCommits : undefined) ?? shown.meaning ?? shown.word

/**
 * The legend of the signs that occur. `about` are the subjects of the table, locks if left out; `claims` says whether a
 * star marks documented guarantees.
 */
export const signLegend = (
  signs: readonly Sign[],
  { glyphs }: Style,
  { about, claims = false }: { about?: readonly About[]; claims?: boolean } = {},
): readonly string[] => {
  const occurring = new Set(signs.flatMap((sign) => (sign === 'both' ? ['unsafe', 'stuck'] : sign)))
  const shown = Object.entries(SIGNS).filter(([sign]) => occurring.has(sign)) as [Sign, Shown][]
  const [first, second] = [...new Set(about)]
  const entries = shown.map(
    ([sign, one]) => `${charactersOf(sign, glyphs)} ${meaningOf(one, first)}`,
  )
  const others = shown.flatMap(([sign, one]) =>
    second === undefined || meaningOf(one, first) === meaningOf(one, second)
      ? []
      : [`${charactersOf(sign, glyphs)} of commit protocols: ${meaningOf(one, second)}`],
  )
  // A violation has the same sign whether it decides or not.
  return [...new Set([...entries, ...others]), ...(claims ? ['* documented by the lock'] : [])]
}
