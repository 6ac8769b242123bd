/** The form of a scheduler: a lock that also exports `due`. */

import { dueSchema } from '../../../engine/plan/plan.ts'
import { EPOCH_MS } from '../../node/node-process.ts'
import { checkedExport } from '../module-exports.ts'
import type { ModuleForm, RealLock } from '../real-lock.ts'
import { observeShared } from './lock-form.ts'

/** Later than the next due time of a job that is due at least once a month, and at another time of the day. */
const LATER_MS = 32 * 86_400_000 + 3_661_000

/** A scheduler that polls may refuse its lock between two due times, so it also asks at one. */
const laterTimesOf = ({ settings }: RealLock): readonly number[] => {
  const { asks = 'once', everyMs = 1 } = settings?.due ?? {}
  const dueMs = Math.ceil((EPOCH_MS + LATER_MS) / everyMs) * everyMs - EPOCH_MS
  return asks === 'once' ? [LATER_MS] : [LATER_MS, dueMs]
}

const PER_DUE_TIME = 'It is taken for one due time, and stays after the work.'

/**
 * A lock or a wrapper that also exports `due`. It needs no `release`, because it may leave its key
 * until that expires. See docs/real-code/schedulers.md.
 */
export const schedulerForm = (ofLock: ModuleForm): ModuleForm => ({
  ...ofLock,
  loadsBroken: false,
  needed: ofLock.needed.filter(([name]) => name !== 'release'),
  settingsIn: (path, { due }) => ({ due: checkedExport(path, 'due', dueSchema, due) }),
  // A release that does not wait gets its second look first.
  mayStay: ({ freesLate, functions }) =>
    freesLate === true || !(functions.has('release') || functions.has('withLock')),
  // Each client is a process. Its key may have another name at each due time.
  observe(lock, { sharesProcess = false }, stays) {
    const isRenamed = laterTimesOf(lock).some(
      (startMs) => !observeShared(lock, { clients: 1, rounds: 1, startMs }).isSeen,
    )
    const place = (isRenamed && lock.place.widened?.()) || lock.place
    const perDueTime = isRenamed || (stays && lock.leaseMs === Infinity)
    const ofForm = { gives: { perDueTime }, steps: perDueTime ? [PER_DUE_TIME] : [] }
    return { ...lock, place, sharesProcess, ofForm, ...(stays && { freesLate: false }) }
  },
})
