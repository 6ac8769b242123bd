/** Text files as people, editors and programs save them. */

import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, describe, expect, it } from 'vitest'
import { parsePlan } from '../engine/plan/plan.ts'
import { run } from '../engine/runner/runner.ts'
import { readCounterexample } from './counterexample-file.ts'
import { readPlan } from './plan-file.ts'
import { linesOf, readCode, readText } from './read-text.ts'
import { readRecord } from './record-file.ts'
import { replay } from './replay-file.ts'
import { openTrace, readTrace } from './trace-file.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-texts-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const fileOf = (name: string, bytes: string | Uint8Array): string => {
  const path = join(folder, name)
  writeFileSync(path, bytes)
  return path
}

const windows = (text: string): string => text.replaceAll('\n', '\r\n')
const utf16 = (text: string): Buffer => Buffer.from(`\uFEFF${text}`, 'utf16le')

/** Ways to save the same text. */
const SAVED: readonly (readonly [how: string, save: (text: string) => string | Uint8Array])[] = [
  ['as it was written', (text) => text],
  ['with a byte order mark', (text) => `\uFEFF${text}`],
  ['with the line ends of Windows', windows],
  ['with the line ends of old Macs', (text) => text.replaceAll('\n', '\r')],
  ['without a line end after the last line', (text) => text.trimEnd()],
  ['with empty lines at the end', (text) => `${text}\n  \r\n\n`],
  ['by `>` in Windows PowerShell', (text) => utf16(windows(text))],
  ['in UTF-16 without a line end', (text) => utf16(text.trimEnd())],
  ['in big-endian UTF-16', (text) => utf16(text).swap16()],
  ['with gzip', (text) => gzipSync(text)],
  ['with gzip, in UTF-16', (text) => gzipSync(utf16(windows(text)))],
]

const plan = parsePlan({
  format: 'locksim-plan/1',
  algorithm: 'redis-set-px',
  seed: 5,
  faults: [{ kind: 'pause', node: 'client-1', at: 100, forMs: 15_000 }],
})

const tracePath = join(folder, 'original.jsonl')
const trace = openTrace(tracePath, plan)
const { hash } = run(plan, { record: (event) => trace.event(event) })
trace.end(run(plan))

const CORPUS = 'test/corpus/redis-set-px.json'

describe.each(SAVED)('a file that was saved %s', (_how, save) => {
  it('is the same plan', () => {
    const path = fileOf('plan.json', save(`${JSON.stringify(plan, null, 2)}\n`))
    expect(readPlan(path)).toEqual(plan)
  })

  it('is the same trace', () => {
    const path = fileOf('trace.jsonl', save(readFileSync(tracePath, 'utf8')))
    expect(readTrace(path)).toEqual(readTrace(tracePath))
    const { difference, result } = replay(path)
    expect(difference).toBeUndefined()
    expect(result.hash).toBe(hash)
  })

  it('has the same verdicts and counterexamples of a lock', () => {
    const original = readRecord(CORPUS)
    const [name = ''] = Object.keys(original.counterexamples)
    const path = fileOf('record.json', save(readFileSync(CORPUS, 'utf8')))
    expect(readRecord(path)).toEqual(original)
    expect(readCounterexample(`${path}#${name}`)).toEqual(original.counterexamples[name])
  })

  it('has the same lines of any length', () => {
    const lines = ['ä', '', '𝒳'.repeat(50_000), 'a'.repeat(70_000), 'z']
    const path = fileOf('lines.txt', save(`${lines.join('\n')}\n`))
    expect([...linesOf(path)]).toEqual(lines)
  })
})

describe('a trace', () => {
  it('may have empty lines, and its header may have another order of fields', () => {
    const [header = '', ...rest] = readFileSync(tracePath, 'utf8').split('\n')
    const turned = Object.fromEntries(Object.entries(JSON.parse(header) as object).reverse())
    const path = fileOf('empty.jsonl', [JSON.stringify(turned), ...rest].join('\n\n'))
    expect(readTrace(path)).toEqual(readTrace(tracePath))
    expect(replay(path)).toMatchObject({ source: 'trace', result: { hash } })
    const lines = readFileSync(path, 'utf8').split('\n')
    const edited = lines.with(10, (lines[10] ?? '').replace('"atMs":', '"atMs":1'))
    expect(replay(fileOf('edited.jsonl', edited.join('\n'))).difference?.line).toBe(11)
  })
})

describe('a file that is not text', () => {
  const text = '{\n  "algorithm": "./schlösser/mein.ts"\n}\n'
  it.each([
    [
      'in an old encoding',
      Buffer.from(text, 'latin1'),
      ', line 2, column 23: this character is not UTF-8; save the file as UTF-8',
    ],
    [
      'in UTF-16 without its mark',
      Buffer.from(text, 'utf16le'),
      ': it seems to be UTF-16 without a byte order mark; save it as UTF-8',
    ],
    [
      'an archive',
      Buffer.from('PK\x03\x04\x14\0\0\0\x08\0', 'latin1'),
      ': a binary file, not text',
    ],
    [
      'compressed and cut off',
      gzipSync(text).subarray(0, -12),
      ': the compressed file is incomplete',
    ],
    ['compressed and damaged', gzipSync(text).fill(7, 20, 24), ': the compressed file is damaged'],
  ])('is refused with the reason: %s', (_what, bytes, message) => {
    const path = fileOf('bad.json', bytes)
    expect(() => readPlan(path)).toThrow(`${path}${message}`)
    expect(() => [...linesOf(path)]).toThrow(`${path}${message}`)
  })
})

describe('a file that was not written to its end', () => {
  it('is refused for that reason, also if it ends within a character', () => {
    const path = fileOf('cut.json', Buffer.from('{\n  "algorithm": "./schlö').subarray(0, -1))
    expect(() => readPlan(path)).toThrow(
      `${path}, line 2, column 16: not valid JSON: the rest is missing`,
    )
  })
})

describe('a large file', () => {
  it('is refused by the size of its text, packed or not', () => {
    const [exact, larger] = [Buffer.alloc(1_000, 'x'), Buffer.alloc(1_001, 'x')]
    for (const save of [(bytes: Buffer) => bytes, gzipSync]) {
      expect(readText(fileOf('exact', save(exact)), 'a plan', 1_000)).toHaveLength(1_000)
      const path = fileOf('larger', save(larger))
      expect(() => readText(path, 'a plan', 1_000)).toThrow(
        `${path}: larger than 1000 bytes, so not a plan`,
      )
    }
  })

  it('is refused if one of its lines is too long', () => {
    const path = fileOf(
      'long',
      gzipSync(Buffer.concat([Buffer.from('a\n'), Buffer.alloc(1 << 25)])),
    )
    expect(() => [...linesOf(path)]).toThrow(`${path}: line 2 is longer than 16777216 bytes`)
  })
})

describe('the code of a program', () => {
  it('is read also if it has wrong characters, as in Node', () => {
    expect(readCode(fileOf('old.js', Buffer.from('// ä\n1', 'latin1')))).toBe('// \uFFFD\n1')
    expect(readCode(fileOf('windows.js', utf16('1\r\n')))).toBe('1\r\n')
  })
})

describe.skipIf(process.platform === 'win32')('a pipe', () => {
  it('can be read several times', () => {
    const path = join(folder, 'pipe')
    const script = 'mkfifo "$2" && { cat "$1" > "$2" & }'
    execFileSync('sh', ['-c', script, 'sh', tracePath, path], { stdio: 'ignore' })
    expect(replay(path)).toMatchObject({ source: 'trace', result: { hash } })
  })
})
