/** A heartbeat is visible in the shared memory of its task only. */

import { afterEach, describe, expect, it } from 'vitest'
import {
  beginRun,
  ownWork,
  makeHeartbeat,
  heartbeat,
  readHeartbeat,
  useHeartbeat,
} from './heartbeat.ts'

afterEach(() => useHeartbeat(undefined))

describe('a task', () => {
  it('has no heartbeat before it begins', () => {
    expect(readHeartbeat(makeHeartbeat())).toMatchObject({ beats: 0n, run: undefined })
  })

  it('says when it does work of locksim, and has a heartbeat at its end, even if that fails', () => {
    const memory = makeHeartbeat()
    useHeartbeat(memory)
    expect(ownWork(() => readHeartbeat(memory))).toMatchObject({ beats: 0n, isOwnWork: true })
    expect(() => ownWork(() => JSON.parse('{'))).toThrow(SyntaxError)
    expect(readHeartbeat(memory)).toMatchObject({ beats: 2n, isOwnWork: false })
  })

  it('is heard whenever it says something, and says which run it is in', () => {
    const memory = makeHeartbeat()
    useHeartbeat(memory)
    heartbeat()
    expect(readHeartbeat(memory)).toMatchObject({ beats: 1n, run: undefined })
    beginRun(0)
    expect(readHeartbeat(memory)).toMatchObject({ beats: 2n, run: 0 })
    heartbeat()
    beginRun(4_294_967_296)
    expect(readHeartbeat(memory)).toMatchObject({ beats: 4n, run: 4_294_967_296 })
  })

  it('is not heard in the memory of another, nor where nobody watches', () => {
    const [one, other] = [makeHeartbeat(), makeHeartbeat()]
    useHeartbeat(one)
    beginRun(1)
    useHeartbeat(other)
    beginRun(2)
    useHeartbeat(undefined)
    beginRun(3)
    expect([readHeartbeat(one).run, readHeartbeat(other).run]).toEqual([1, 2])
  })
})
