/** Signs of verdicts: what a table may show, and above all when it may show that a guarantee held. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { checkers, VERDICTS } from '#checkers'
import type { GuaranteeName, VerdictName } from '#checkers'
import { faultClassNamed } from '../plans/random/classes/index.ts'
import { cellsOf } from '../commands/matrix/cells.ts'
import type { Cell } from '../commands/matrix/cells.ts'
import type { Campaign } from '../commands/matrix/cells.ts'
import { emptySum } from '../commands/fuzz/sum.ts'
import { algorithmNamed } from '../engine/plan/resolve.ts'
import { asciiGlyphs, plainPaint, plainStyle } from './text/style.ts'
import type { Paint, Style } from './text/style.ts'
import {
  aboutOf,
  gapBehind,
  signed,
  signLegend,
  signOf,
  signOfCell,
  signOfLock,
  signOfOutcome,
  statement,
  wordOf,
} from './verdict-signs.ts'
import type { Sign } from './verdict-signs.ts'

const fault = faultClassNamed('client-pause')
const ran: Campaign = { fault, skip: undefined, result: { ...emptySum(), runs: 1 } }
const cellsFor = (lock: string): readonly Cell[] =>
  cellsOf({ algorithm: algorithmNamed(lock), campaigns: [ran] })
const cells = cellsFor('redlock')

const anyCells = fc.array(
  fc
    .record({
      cell: fc.constantFrom(...cells),
      verdict: fc.constantFrom(...VERDICTS),
      decides: fc.boolean(),
    })
    .map(({ cell, ...fields }): Cell => ({ ...cell, ...fields })),
  { minLength: 1 },
)

/** Redlock under one class: these guarantees were violated, the others held. */
const violating = (...guarantees: readonly GuaranteeName[]): readonly Cell[] =>
  cells.map((cell) => ({
    ...cell,
    verdict: guarantees.includes(cell.guarantee) ? 'violated' : 'held',
  }))

const shownFor = (...guarantees: readonly GuaranteeName[]): string =>
  signed(signOfLock(ran, violating(...guarantees)), plainStyle)

describe('the sign of a lock under one fault class', () => {
  it('says that it held only if nothing was violated, and something that counts held', () => {
    fc.assert(
      fc.property(anyCells, (some) => {
        if (signOfLock(ran, some) !== 'good') return
        expect(some.map(({ verdict }) => verdict)).not.toContain('violated')
        const counts = some.filter(({ decides }) => decides)
        const held = (counts.length === 0 ? some : counts).filter(
          ({ verdict }) => verdict === 'held',
        )
        expect(held).not.toEqual([])
      }),
    )
  })

  it('shows violations of safety and of liveness apart', () => {
    expect(shownFor()).toBe('✓')
    expect(shownFor('exclusion/effect')).toBe('✗')
    expect(shownFor('exclusion/validity')).toBe('✗')
    expect(shownFor('deadlock-freedom')).toBe('⊘')
    expect(shownFor('exclusion/effect', 'deadlock-freedom')).toBe('✗⊘')
  })

  it('is neither for what the lock does not document, and never a success', () => {
    expect(shownFor('exclusion/belief')).toBe('~')
    expect(shownFor('starvation', 'availability')).toBe('~')
    expect(shownFor('starvation', 'exclusion/effect')).toBe('✗')
  })

  it('shows that nobody gets in also where the lock does not document the contrary', () => {
    const silent = violating('deadlock-freedom').map((cell) => ({ ...cell, decides: false }))
    expect(signed(signOfLock(ran, silent), plainStyle)).toBe('⊘')
    const blocked = cellsFor('two-phase-commit').map((cell) => ({
      ...cell,
      decides: false,
      verdict: cell.guarantee === 'blocking' ? ('violated' as const) : ('held' as const),
    }))
    expect(signOfLock(ran, blocked)).toBe('stuck')
  })

  it('goes by what decides, and by the rest only if nothing does', () => {
    const [one, ...others] = violating()
    const those = (decides: boolean, verdict: VerdictName) =>
      others.map((cell) => ({ ...cell, decides, verdict }))
    const first = { ...(one as Cell), decides: true }
    expect(signOfLock(ran, [first, ...those(false, 'untested')])).toBe('good')
    expect(signOfLock(ran, [first, ...those(true, 'untested')])).toBe('good')
    expect(signOfLock(ran, [{ ...first, verdict: 'untested' }, ...those(false, 'held')])).toBe(
      'unsure',
    )
    expect(signOfLock(ran, those(false, 'held'))).toBe('good')
  })

  it('distinguishes a fault that cannot happen from a lock whose runs all failed', () => {
    const skipped: Campaign = { fault, result: undefined, skip: 'it has no replicas' }
    const lost: Campaign = { ...ran, result: { ...emptySum(), errors: 3 } }
    const held = violating()
    for (const signOfIt of [signOfLock, (one: Campaign) => signOfCell(one, held[0])]) {
      expect(signed(signOfIt(skipped, held), plainStyle)).toBe('–')
      expect(signed(signOfIt(lost, held), plainStyle)).toBe('?')
    }
    expect(signOfCell(ran, undefined)).toBe('unsure')
    expect(signOfCell(skipped, undefined)).toBe('skipped')
  })

  it('shows what a scenario violated also where nothing could be drawn', () => {
    const skipped: Campaign = { fault, result: undefined, skip: 'it has no replicas' }
    const [effect] = violating('exclusion/effect').filter(({ verdict }) => verdict === 'violated')
    expect(signOfCell(skipped, effect)).toBe('unsafe')
    expect(signOfLock(skipped, violating('exclusion/effect'))).toBe('unsafe')
  })

  it('says that nothing is offered only if that is true of every guarantee', () => {
    const all = (verdict: VerdictName) => cells.map((cell) => ({ ...cell, verdict }))
    expect(signOfLock(ran, all('not offered'))).toBe('none')
    expect(signOfLock(ran, all('untested'))).toBe('unsure')
    expect(signOfLock(ran, [...all('not offered'), ...all('untested')])).toBe('unsure')
  })
})

describe('every sign', () => {
  const named = (colour: string) => (text: string) => `${colour}: ${text}`
  const paint: Paint = {
    ...plainPaint,
    good: named('good'),
    bad: named('bad'),
    warn: named('warn'),
    dim: named('dim'),
  }
  const style: Style = { ...plainStyle, paint }

  it.each<[Sign, string, string, string]>([
    ['good', 'good', '✓', 'held'],
    ['unsafe', 'bad', '✗', 'violated'],
    ['unsafeAside', 'warn', '✗', 'violated'],
    ['stuck', 'bad', '⊘', 'violated'],
    ['stuckAside', 'warn', '⊘', 'violated'],
    ['both', 'bad', '✗⊘', 'violated'],
    ['aside', 'warn', '~', '~'],
    ['unsure', 'warn', '?', 'unclear'],
    ['none', 'dim', '·', 'not offered'],
    ['skipped', 'dim', '–', 'cannot happen'],
    ['failed', 'bad', '!', 'error'],
  ])('%s is %s, shown as %s, with the word "%s"', (sign, colour, characters, word) => {
    expect(signed(sign, style)).toBe(`${colour}: ${characters}`)
    expect(signed(sign, style, 'lock')).toBe(`${colour}: ${characters} lock`)
    expect(wordOf(sign, style, 14)).toBe(`${colour}: ${word.padEnd(14)}`)
    expect(`${characters}${gapBehind(sign)}`).toHaveLength(3)
    expect(statement(sign, 'it said so', plainStyle)).toEqual([`${characters} it said so`])
  })
})

describe('the sign of one guarantee', () => {
  const signFor = (guarantee: string, decides: boolean, style: Style = plainStyle): string =>
    signed(signOf({ guarantee, verdict: 'violated' }, decides), style)

  it('is that of its kind, whether it decides or not', () => {
    const kinds = checkers.filter(({ kind }) => kind !== 'coverage')
    for (const { guarantee, kind } of kinds) {
      const sign = kind === 'safety' ? '✗' : '⊘'
      expect([signFor(guarantee, true), signFor(guarantee, false)]).toEqual([sign, sign])
    }
    const ascii = { ...plainStyle, glyphs: asciiGlyphs }
    expect([signFor('exclusion/effect', true, ascii), signFor('fairness', true, ascii)]).toEqual([
      'X',
      '0',
    ])
  })

  it('is a success only where it held', () => {
    const signs = VERDICTS.map((verdict) => [
      verdict,
      signOf({ guarantee: 'fairness', verdict }, true),
    ])
    expect(Object.fromEntries(signs)).toEqual({
      held: 'good',
      violated: 'stuck',
      untested: 'unsure',
      inconclusive: 'unsure',
      'not offered': 'none',
    })
  })

  it('has a colour that says whether it decides', () => {
    const paint = { ...plainPaint, bad: () => 'loud', warn: () => 'quiet' }
    const coloured = { ...plainStyle, paint }
    expect([signFor('fairness', true, coloured), signFor('fairness', false, coloured)]).toEqual([
      'loud',
      'quiet',
    ])
  })
})

describe('the sign of a run as a whole', () => {
  const belief = { guarantee: 'exclusion/belief' }
  const fairness = { guarantee: 'fairness' }

  it('is that of what decided', () => {
    const failed = { exitCode: 1, undocumented: [fairness] } as const
    expect(signOfOutcome({ ...failed, broken: [belief] })).toBe('unsafe')
    expect(signOfOutcome({ ...failed, broken: [fairness] })).toBe('stuck')
    expect(signOfOutcome({ ...failed, broken: [belief, fairness] })).toBe('both')
  })

  it('is no success where anything was violated', () => {
    expect(signOfOutcome({ exitCode: 0, broken: [], undocumented: [] })).toBe('good')
    expect(signOfOutcome({ exitCode: 0, broken: [], undocumented: [fairness] })).toBe('aside')
    expect(signOfOutcome({ exitCode: 4, broken: [], undocumented: [] })).toBe('unsure')
  })

  it('is an error where the code of the lock or of locksim failed', () => {
    for (const exitCode of [2, 3] as const) {
      expect(signOfOutcome({ exitCode, broken: [], undocumented: [] })).toBe('failed')
    }
  })
})

describe('the legend', () => {
  it('explains the signs that occur, each once, in one order', () => {
    expect(signLegend(['both', 'good', 'stuckAside'], plainStyle, { claims: true })).toEqual([
      '✓ held',
      '✗ unsafe (e.g. two holders at once)',
      '⊘ a client waits too long or forever',
      '* documented by the lock',
    ])
  })

  it('explains both signs of a lock that has both', () => {
    expect(signLegend(['both'], plainStyle)).toEqual([
      '✗ unsafe (e.g. two holders at once)',
      '⊘ a client waits too long or forever',
    ])
  })

  it('says of commit protocols what is true of them', () => {
    const about = (lock: string) => aboutOf(cellsFor(lock))
    expect([about('redlock'), about('two-phase-commit')]).toEqual([['locks'], ['commits']])
    expect(
      signLegend(['unsafe', 'stuck'], plainStyle, { about: about('two-phase-commit') }),
    ).toEqual(['✗ participants disagree or decide wrongly', '⊘ blocked'])
    const both = [...about('redlock'), ...about('two-phase-commit')]
    expect(signLegend(['good', 'stuck'], plainStyle, { about: both })).toEqual([
      '✓ held',
      '⊘ a client waits too long or forever',
      '⊘ of commit protocols: blocked',
    ])
  })
})
