/** The sequence diagram of each saved counterexample of the corpus, as data, as text and for Mermaid. */

import { createRequire } from 'node:module'
import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import { recordPath } from '../../../docs/generate/records.ts'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import { runInspected } from '../../../runs/explain/story/inspected.ts'
import { mermaidText } from '../../../runs/explain/story/mermaid.ts'
import { sequenceOf } from '../../../runs/explain/story/sequence/sequence.ts'
import { storyOf } from '../../../runs/explain/story/story.ts'
import { readRecord } from '../../../runs/files/record-file.ts'
import { sequenceText } from '../../../runs/output/text/sequence-text.ts'
import { plainStyle } from '../../../runs/output/text/style.ts'
import { locksim, widest } from '../../support/helpers/on-a-page.ts'
import { describePages } from '../../support/helpers/pages.ts'
import type { AnyAlgorithm } from '#algorithms'

const require = createRequire(import.meta.url)
const MERMAID = require.resolve('mermaid/dist/mermaid.min.js')

const drawn = (lock: AnyAlgorithm) =>
  Object.values(readRecord(recordPath(lock.name)).counterexamples).map(
    ({ plan, guarantee, hash }) => {
      const { result, shown } = runInspected(lock, parsePlan(plan))
      expect(result.hash).toBe(hash)
      const run = { ...result, ...shown }
      return {
        guarantee,
        recorded: shown.serverChanges,
        sequence: sequenceOf(run, storyOf(run), { guarantee }),
      }
    },
  )

const mermaidTexts = new Map<AnyAlgorithm, readonly string[]>()

const mermaidTextsOf = (
  lock: AnyAlgorithm,
  diagrams?: ReturnType<typeof drawn>,
): readonly string[] => {
  const texts =
    mermaidTexts.get(lock) ?? (diagrams ?? drawn(lock)).map(({ sequence }) => mermaidText(sequence))
  mermaidTexts.set(lock, texts)
  return texts
}

describe('the diagram of each counterexample in the corpus', () => {
  it.each(algorithms)(
    'has its violation and all changes of its servers, and fits a terminal: $name',
    (lock) => {
      const diagrams = drawn(lock)
      expect(mermaidTextsOf(lock, diagrams)).toHaveLength(diagrams.length)
      for (const { guarantee, recorded, sequence } of diagrams) {
        const { lanes, start, steps, violatedAt = -1, waits } = sequence
        expect(JSON.stringify(sequence)).not.toMatch(/undefined|NaN|\[object|":null/)
        expect(steps[violatedAt]).toMatchObject({ isHarm: true })
        expect(guarantee !== 'deadlock-freedom' || waits.length > 0).toBe(true)
        // Steps reorder events, but never the changes of one server.
        const changes = [...start, ...steps.flatMap((step) => step.changes ?? [])]
        for (const [lane, { node, role }] of lanes.entries()) {
          if (role !== 'server') continue
          const own = changes.filter((one) => one.lane === lane && one.clock === undefined)
          const expected = recorded.flatMap((one) => (one.node === node ? one.entries : []))
          expect(own.map(({ name, value }) => `${name} ${value}`)).toEqual(
            expected.map(({ name, value }) => `${name} ${value}`),
          )
        }
        expect(widest(sequenceText(sequence, '', false, plainStyle))).toBeLessThanOrEqual(80)
      }
    },
  )
})

describePages('the parser of Mermaid', (pages) => {
  it('accepts the diagram of each counterexample in the corpus', async () => {
    const page = await pages.open('<!doctype html><title>Mermaid</title>')
    await page.addScriptTag({ path: MERMAID })
    const parse = (text: string) => page.evaluate(`mermaid.parse(${JSON.stringify(text)})`)
    const texts = algorithms.flatMap((lock) => mermaidTextsOf(lock))
    expect(texts.length).toBeGreaterThan(algorithms.length)
    for (const text of texts) expect(await parse(text)).toMatchObject({ diagramType: 'sequence' })
    await expect(parse('sequenceDiagram\n  n1->>')).rejects.toThrow(/Error at line 2/)
  })
})

describe('the diagram on the command line', () => {
  const paused = 'run redlock --scenario gc-pause --seed 42'

  it('has one arrow for a request to all servers, and one for their replies', async () => {
    const { code, out } = await locksim(`${paused} --format sequence`)
    expect(code).toBe(1)
    expect(out).toMatch(
      /^ {2}time {2}c1 c2 r1 r2 r3 r4 r5 st\n.*●─────▶──▶──▶──▶──▶ {2}│ {2}SET lock client-1.1 NX PX 10000/m,
    )
    expect(out).toMatch(/║ {2}◀┄┄●┄┄●┄┄●┄┄●┄┄● {2}│ {2}true$/m)
  })

  it('has the same steps for Mermaid, with a bar for the critical section, and nothing else', async () => {
    const { out } = await locksim(`${paused} --format mermaid`)
    expect(out).toMatch(/^sequenceDiagram\n( {2}.*\n)+$/)
    expect(out).toMatch(
      /n1->>n7: 0.625 ms SET lock client-1.1 NX PX 10000 \(to redis-1…5\)\n {2}n7-->>n1: true\n[^]*activate n1/,
    )
  })

  it('shows a write that is on its way while another client gets the lock', async () => {
    const { out } = await locksim('run redlock --scenario late-write --format sequence')
    expect(out).toMatch(
      /○ {2}write 1\n[^]*client-2 gets the lock[^]*▶ {2}✗ write 1\n[^]*sent [\d.]+ s earlier/,
    )
  })

  it('is refused for several locks', async () => {
    expect(await locksim('run --seed 42 --format mermaid')).toMatchObject({
      code: 2,
      err: expect.stringContaining('name exactly one lock'),
    })
  })

  it('draws its lines in ASCII if the terminal has no Unicode', async () => {
    const { out } = await locksim(`${paused} --format sequence`, { unicode: false })
    expect(out).toMatch(/o----->-->-->-->--> {2}\|/)
  })
})
