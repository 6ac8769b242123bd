/** A run in which nothing worked has tested nothing: no checker may say "held" of it. */

import { describe, expect, it } from 'vitest'

import type { FactEvent } from '#sim'
import { judgeEvents } from '../test/support/helpers/traces/judge.ts'
import {
  acknowledged,
  at,
  crashed,
  did,
  granted,
  refuses,
  writes,
} from '../test/support/helpers/traces/traces.ts'
import { EVERY_MINUTE } from '../test/support/helpers/traces/due-work.ts'
import { lockCheckers } from './index.ts'

const one = 'client-1#1'
const two = 'client-2#1'
const finished = [
  at(900, 'client-1', { kind: 'finished' }),
  at(900, 'client-2', { kind: 'finished' }),
]
const fault = at(1, 'redis', {
  kind: 'fault-began',
  fault: 0,
  what: 'crash',
  text: 'redis crashes',
})

const nothingWorked: Readonly<Record<string, readonly FactEvent[]>> = {
  'everybody was denied': [
    fault,
    did(2, one, 'acquiring'),
    did(3, two, 'acquiring'),
    did(100, one, 'denied'),
    did(101, two, 'denied'),
    ...finished,
  ],
  'everybody crashed while asking': [
    fault,
    did(2, one, 'acquiring'),
    did(3, two, 'acquiring'),
    crashed(100, 'client-1'),
    crashed(101, 'client-2'),
  ],
}

describe.each(Object.entries(nothingWorked))('when %s', (_what, events) => {
  it.each(lockCheckers.filter(({ kind }) => kind !== 'coverage'))(
    '$guarantee is not held',
    (checker) => {
      const header = {
        offersReentry: true,
        doorway: 'its entry is there',
        ...(checker.guarantee === 'once' && { due: EVERY_MINUTE }),
      }
      expect(judgeEvents(checker, events, header).verdict).toBe('untested')
    },
  )
})

describe('lost-update', () => {
  const checker = lockCheckers.find(({ guarantee }) => guarantee === 'lost-update')
  const verdict = (...events: readonly FactEvent[]) =>
    checker === undefined ? undefined : judgeEvents(checker, events).verdict

  it('is untested when every write was refused, or none was acknowledged', () => {
    expect(verdict(refuses(1, one, 1, 1), refuses(2, two, 1, 1))).toBe('untested')
    const applied = [writes(1, one, 1, 0), writes(2, two, 2, 1)]
    expect(verdict(...applied)).toBe('untested')
    expect(verdict(...applied, acknowledged(3, two, 2))).toBe('held')
    expect(verdict(granted(1, one))).toBe('untested')
  })
})
