import { describe, expect, it } from 'vitest'
import { shrinkingMarkdown } from './shrinking-markdown.ts'
import type { ShrunkCase } from './shrinking-markdown.ts'

describe('the page about shrinking', () => {
  it('does not report 100 % if one plan is not minimal', () => {
    const size = { faults: 2, clients: 2, rounds: 1, servers: 1, events: 10 }
    const one: ShrunkCase = {
      algorithm: 'redlock',
      guarantee: 'fencing',
      before: { ...size, faults: 4 },
      after: size,
      tries: 5,
      tookMs: 1.5,
      minimal: true,
    }
    const cases = Array.from({ length: 2_000 }, (_, index) => ({ ...one, minimal: index > 0 }))
    const page = shrinkingMarkdown(cases)
    expect(page.match(/[\d.]+ %(?= \|$)/gm)).toEqual(['99.9 %', '99.9 %'])
    expect(page).toContain('| 4 → 2 | 2 → 2 |')
    expect(page).toContain('What was left: 0 with 0 faults, 0 with 1 fault, 2,000 with 2 faults.')
  })
})
