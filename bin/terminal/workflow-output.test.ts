import { PassThrough } from 'node:stream'
import { describe, expect, it } from 'vitest'
import { refuseCommands } from './workflow-output.ts'

describe('a stream that refuses commands', () => {
  it('changes those in any text, and writes only those that are meant', () => {
    const stream = new PassThrough()
    const command = refuseCommands(stream)
    stream.write('::error::from a lock\n')
    command('::error::from locksim\n')
    expect(String(stream.read())).toBe(': :error::from a lock\n::error::from locksim\n')
  })

  it('changes them in bytes too, and keeps characters that are split', () => {
    const stream = new PassThrough()
    refuseCommands(stream)
    const bytes = Buffer.from('→\n::error::x\n')
    stream.write(bytes.subarray(0, 1))
    stream.write(bytes.subarray(1))
    expect(String(stream.read())).toBe('→\n: :error::x\n')
  })
})
