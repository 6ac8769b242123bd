/** A trace takes its name when it is complete. */

import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { parsePlan } from '../engine/plan/plan.ts'
import { run } from '../engine/runner/runner.ts'
import { openTrace, readTrace } from './trace-file.ts'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'locksim-trace-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const plan = parsePlan({ format: 'locksim-plan/1', algorithm: 'redis-set-px' })

describe('a trace that replaces an earlier one', () => {
  it('does so at its end', () => {
    const path = join(folder, 'trace.jsonl')
    writeFileSync(path, 'earlier')
    const writer = openTrace(path, plan)
    const result = run(plan, { record: writer.event })
    expect(readFileSync(path, 'utf8')).toBe('earlier')
    writer.end(result)
    expect(readTrace(path).end.hash).toBe(result.hash)
    expect(readdirSync(folder)).toEqual(['trace.jsonl'])
  })

  it('stays beside it if the run fails', () => {
    const path = join(folder, 'trace.jsonl')
    writeFileSync(path, 'earlier')
    openTrace(path, plan).abandon()
    expect(readFileSync(path, 'utf8')).toBe('earlier')
    expect(() => readTrace(`${path}.partial`)).toThrow(/the trace is incomplete/)
  })
})

it('a trace of a newer version is read, with one warning for each place with unknown fields', () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue()
  const path = join(folder, 'newer.jsonl')
  const writer = openTrace(path, plan)
  writer.end(run(plan, { record: writer.event }))
  const newer = readFileSync(path, 'utf8')
    .replace('{"format"', '{"machine":"a","format"')
    .replaceAll('"kind":"granted"', '"kind":"granted","mood":"good"')
  writeFileSync(path, newer)
  expect(readTrace(path).events.length).toBeGreaterThan(20)
  expect(warn.mock.calls).toEqual([
    [`locksim: ${path}, line 1: ignored the unknown field "machine"`],
    [
      `locksim: ${path}, events of the kind "granted": ignored the unknown field "mood" (did you mean hold?)`,
    ],
  ])
  warn.mockRestore()
})
