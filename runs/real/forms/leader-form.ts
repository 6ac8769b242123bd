/** The form of a leader election, which reports "elected" and "deposed" by events or by a flag. */

import type { ModuleForm } from '../real-lock.ts'
import { leaderClient } from './leader-client.ts'

export const leaderForm: ModuleForm = {
  synopsis: ['a leader', 'campaign(name, elected, deposed), resign(handle)'],
  needed: [
    ['campaign', '(name, elected, deposed) => startElection(name, elected, deposed)'],
    ['resign', '(election) => election.stop()'],
  ],
  client: leaderClient,
  whyNoGrant: () =>
    'the only candidate was not elected (call elected(), or export `isLeader = (handle) => …`)',
  loadsBroken: true,
  // A process is one candidate.
  observe: (lock, { sharesProcess = false }) => ({ ...lock, sharesProcess }),
  notesOn: ({ functions }) => ({
    takesLost: true,
    lossReport: { by: functions.has('isLeader') ? 'its flag isLeader' : 'a call of deposed()' },
    assumedWork: ['a leader that stops its work when it is deposed'],
  }),
}
