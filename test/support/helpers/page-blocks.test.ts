/** The marks and excerpts on which the tests of the pages rely. */

import { describe, expect, it } from 'vitest'
import { blocksOf } from './markdown.ts'
import { excerpt } from './page-blocks.ts'

const OUTPUT = `✗ redlock: client-1 was paused for 15 s, longer than its lease; then it
  overwrote the value that client-2 had written

15,506.75   ▒●    ·         client-1  write refused by the store: token 1 is
            ▒     ·                   older than 2
  long-work  a job takes longer than the lease       → renew or raise the TTL
  late       a client is paused until its lease ends → fencing tokens
1-minimal: none of the 26 plans that are one step smaller violates
exclusion/effect (127 plans tried)
fix:   let the store check tokens (mails and payments need an idempotency key):
       give each holder a token, and let the store refuse old ones, see
       docs/guides/fencing.md
more:  --full shows every event, and the evidence for each verdict of this run
again: npx locksim run redlock
`

describe('an excerpt', () => {
  it('shows where it leaves lines out', () => {
    expect(excerpt('a\nb\nc\nd\n', 'a .. b; d')).toBe('a\nb\n…\nd\n')
  })

  it.each(['redlock:', 'write refused', '1-minimal', 'fix:', 'old ones'])(
    'cannot end with the wrapped line that has "%s"',
    (to) => {
      expect(() => excerpt(OUTPUT, `✗ .. ${to}; again`)).toThrow('in the middle of an entry')
    },
  )

  it.each(['written', 'older', 'long-work', 'fencing.md', 'more:', 'again:'])(
    'can end with the entry that has "%s"',
    (to) => {
      expect(excerpt(OUTPUT, `✗ .. ${to}`).split('\n').at(-2)).toContain(to)
    },
  )
})

describe('the comment above a block', () => {
  const marksAfter = (comment: string) =>
    Object.fromEntries(blocksOf(`${comment}\`\`\`sh\nls\n\`\`\`\n`)[0]?.marks ?? [])

  it.each(['\n', '\n\n'])('marks it across %j', (gap) => {
    expect(marksAfter(`<!-- exit: 1 -->${gap}`)).toEqual({ exit: '1' })
  })

  it('may have another mark after "outside"', () => {
    expect(marksAfter('<!-- outside edit: a.ts -->\n')).toEqual({ outside: '', edit: 'a.ts' })
  })
})
