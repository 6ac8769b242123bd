/** The form of a leader election, which reports "elected" and "deposed" by events or by a flag. */

import type { ModuleForm } from '../real-lock.ts'
import { leaderClient } from './leader-client.ts'
import { withMeasuredLease } from './lock-form.ts'

/** A leader election, in which each process is a candidate. See docs/real-code/wrappers.md. */
export const leaderForm: ModuleForm = {
  synopsis: ['a leader', 'campaign(name, elected, deposed), resign(handle)'],
  needed: [
    /**
     * `campaign(name, elected, deposed)` starts a candidate and returns a handle. Call `elected()`
     * when it becomes the leader and `deposed()` when it no longer leads, or export `isLeader`.
     */
    ['campaign', '(name, elected, deposed) => startElection(name, elected, deposed)'],
    /** `resign(handle)` stops the candidate, whether or not it leads. */
    ['resign', '(election) => election.stop()'],
  ],
  client: leaderClient,
  whyNoGrant: () =>
    'the only candidate was not elected (call elected(), or export `isLeader = (handle) => …`)',
  loadsBroken: true,
  // A process is one candidate.
  observe: (lock, declared) => ({
    ...withMeasuredLease(lock, declared),
    sharesProcess: declared.sharesProcess ?? false,
  }),
  notesOn: ({ functions }) => ({
    takesLost: true,
    lossReport: { by: functions.has('isLeader') ? 'its flag isLeader' : 'a call of deposed()' },
    assumedWork: ['a leader that stops its work when it is deposed'],
  }),
}
