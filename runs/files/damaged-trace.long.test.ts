/** A damaged trace never gets other verdicts in silence. */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import { commandIn } from '../../test/support/helpers/command-in.ts'
import { judgeTrace } from './judge-trace.ts'
import { readTrace } from './trace-file.ts'

const saved = async () => {
  const { folder, locksim } = commandIn({})
  await locksim('run redis-set-px --scenario gc-pause --trace t.jsonl')
  const path = join(folder, 't.jsonl')
  const lines = readFileSync(path, 'utf8').trimEnd().split('\n')
  const write = (changed: readonly string[]) => writeFileSync(path, changed.join('\n'))
  return {
    path,
    lines,
    write,
    locksim,
    read: lines.findIndex((line) => line.includes('"store-read"')),
  }
}

describe('a trace', () => {
  it('is refused if any line is lost, doubled or moved', async () => {
    const { path, lines, write } = await saved()
    for (const [at, line] of [...lines.entries()].slice(1, -1)) {
      const lost = lines.toSpliced(at, 1)
      const moved = lost.toSpliced(at < lines.length / 2 ? -1 : 1, 0, line)
      for (const damaged of [lost, lines.toSpliced(at, 0, line), moved]) {
        write(damaged)
        expect(() => readTrace(path)).toThrow('the trace is damaged')
      }
    }
  })

  it('without a checksum gets one warning that names the saved verdict', async () => {
    const { lines, write, locksim, read } = await saved()
    const old = lines.with(-1, JSON.stringify({ end: JSON.parse(lines.at(-1) ?? '').end }))
    write(old)
    expect((await locksim('show t.jsonl')).err).toBe('')
    write(old.toSpliced(read, 1))
    const { err } = await locksim('show t.jsonl')
    expect(err.match(/exclusion\/effect was saved as violated, but is held/g)).toHaveLength(1)
  })

  it('that a program has changed gets that warning from judgeTrace', async () => {
    const { path, read } = await saved()
    const trace = readTrace(path)
    const warn = vi.spyOn(console, 'warn').mockReturnValue()
    judgeTrace({ ...trace, events: trace.events.toSpliced(read - 1, 1) })
    expect(warn).toHaveBeenCalledWith(expect.stringContaining('was saved as violated'))
  })
})
