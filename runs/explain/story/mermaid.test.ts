/** A story as a Mermaid diagram: the events of a violation, and nothing that a name or a text could add to them. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { planScenario, scenarioNamed } from '../../plans/scenarios/index.ts'
import { highlightsOf } from './highlights.ts'
import { mermaidOf } from './mermaid.ts'
import { runForStory } from './rerun.ts'
import type { Story } from './story.ts'

const storyUnder = (lock: string, scenario: string): Story => {
  const algorithm = algorithmNamed(lock)
  return runForStory(planScenario(scenarioNamed(scenario), algorithm, 42) as Plan, algorithm)
}

const paused = storyUnder('redlock', 'gc-pause')

/** Each line of a diagram: no text has a sign that means something in Mermaid, except in an entity. */
const LINE =
  /^(sequenceDiagram| {2}(participant n\d+ as |Note over n\d+(,n\d+)?: |n\d+(->>|-x)n\d+: )([^;#%<>&"'`${}:\n\r]|#\d+;)*)$/u

describe('a story as a Mermaid diagram', () => {
  it('has the involved nodes, notes for beliefs and faults, and arrows for what reaches the store', () => {
    expect(mermaidOf(paused, 'exclusion/effect')).toBe(`sequenceDiagram
  participant n1 as client-1
  participant n2 as client-2
  participant n3 as redis-2
  participant n4 as store
  Note over n1: 2.125 ms gets the lock, valid until 9,898
  n1->>n4: 3.125 ms ✗ reads 0
  Note over n1: 504.375 ms client-1 is paused for 15,000 ms
  Note over n3: 10,002 ms the lease of client-1 expires
  Note over n2: 11,002.25 ms gets the lock too, valid until 20,898
  n2->>n4: 11,003.25 ms reads 0
  n2->>n4: 12,005.875 ms ✗ writes 1 over 0
  Note over n1: 15,504.375 ms resumes, unaware of the pause
  n1->>n4: 15,505.875 ms ✗ writes 1 over 1
`)
  })

  it('has arrows for grants of servers, and one with a cross for a refused write', () => {
    expect(mermaidOf(storyUnder('redlock', 'crash-restart'), 'exclusion/service')).toMatch(
      /n\d->>n1: [\d,.]+ ms ✗ grants the lock to client-1$/m,
    )
    expect(mermaidOf(storyUnder('redisson-fenced', 'gc-pause'))).toMatch(
      /n1-xn4: [\d,.]+ ms write refused by the store/,
    )
  })

  it('has a note over all nodes that a partition affects', () => {
    expect(mermaidOf(storyUnder('redlock', 'crash-restart'))).toMatch(
      /Note over n1,n\d: 0 ms client-1 is partitioned from redis-4 and redis-5/,
    )
  })

  it('cannot be changed by the names and texts of a trace', () => {
    const text = fc.oneof(
      fc.string({ unit: 'binary-ascii' }),
      fc.constantFrom('end', 'a;b', '#59;', 'x\nend', '%%{init: {}}%%', '"', '->>', '<br/>'),
    )
    const short = highlightsOf(paused, 'exclusion/effect')
    fc.assert(
      fc.property(text, text, (name, said) => {
        const renamed = (node: string): string => (node === 'client-1' ? name : node)
        const foreign: Story = {
          ...short,
          nodes: short.nodes.map((node) => ({ ...node, name: renamed(node.name) })),
          rows: short.rows.map((row) => ({ ...row, actor: renamed(row.actor), text: said })),
        }
        const lines = mermaidOf(foreign, 'exclusion/effect').trimEnd().split('\n')
        expect(lines.filter((line) => !LINE.test(line))).toEqual([])
      }),
    )
  })
})
