import { describe, expect, it } from 'vitest'
import { annotationLines, withoutCommands } from './workflow-commands.ts'

/** Annotations at the lines 1, 2, 3 of a file. */
const annotated = (count: number): readonly string[] =>
  annotationLines(
    Array.from({ length: count }, (_, index) => ({
      place: { file: 'src/a.ts', line: index + 1 },
      title: `lock ${index + 1}`,
      message: 'violated',
    })),
  ).split('\n')

describe('annotations', () => {
  it('are all printed if GitHub shows as many', () => {
    expect(annotated(10)).toHaveLength(11)
    expect(annotated(10)[9]).toBe('::error file=src/a.ts,line=10,title=lock 10::violated')
  })

  it('end with one that lists the rest if there are more', () => {
    const lines = annotated(12)
    expect(lines).toHaveLength(11)
    expect(lines[8]).toBe('::error file=src/a.ts,line=9,title=lock 9::violated')
    expect(lines[9]).toBe(
      '::error title=and 3 more::and 3 more; the log of this step describes all of them:%0Alock 10 (src/a.ts:10)%0Alock 11 (src/a.ts:11)%0Alock 12 (src/a.ts:12)',
    )
  })

  it('are counted in that list if they have the same title', () => {
    const same = { title: 'ownership violated', message: '' }
    expect(annotationLines(Array.from({ length: 12 }, () => same))).toMatch(
      /of them:%0Aownership violated \(3 times\)\n$/,
    )
  })

  it('have at most the length that GitHub keeps, and no half characters', () => {
    const title = `${'t'.repeat(253)}😀😀`
    const [, shownTitle, message] =
      /^::error title=(.*?)::(.*)\n$/.exec(
        annotationLines([{ title, message: '😀'.repeat(3_000) }]),
      ) ?? []
    expect(shownTitle).toBe(`${'t'.repeat(253)}…`)
    expect(message).toBe(`${'😀'.repeat(2_047)}…`)
  })

  it('contain nothing that would end their line or a property, or change the terminal', () => {
    const place = { file: 'a,b:c.ts', line: 1 }
    expect(
      annotationLines([{ place, title: 'a,b::c', message: '1%\n::debug::x\r\u001B[1m' }]),
    ).toBe('::error file=a%2Cb%3Ac.ts,line=1,title=a%2Cb%3A%3Ac::1%25%0A::debug::x��[1m\n')
  })
})

describe('text in a workflow', () => {
  it.each([
    ['::error::x', ': :error::x'],
    ['fine\n  ::stop-commands::x\n', 'fine\n  : :stop-commands::x\n'],
    ['fine\r\u2003::set-output name=a::b', 'fine\r\u2003: :set-output name=a::b'],
    ['an error ##[error]x', 'an error # #[error]x'],
  ])('is no command: %j', (text, harmless) => {
    expect(withoutCommands(text)).toBe(harmless)
  })

  it.each(['std::vector::at', 'a # b ## c', 'no: ::ffff', '[x]: y'])(
    'stays as it is where it could be none: %j',
    (text) => {
      expect(withoutCommands(text)).toBe(text)
    },
  )
})
