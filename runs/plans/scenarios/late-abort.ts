/** `late-abort` and `late-decision`: messages are only late, but participants act on timeouts. */

import { lastOf, twoTransactions } from './coordinator-crash.ts'
import { defineScenario } from './scenario.ts'

/** The coordinator aborts because one acknowledgement is late; the abort reaches the first participant after it has committed. */
export const lateAbort = defineScenario({
  name: 'late-abort',
  summary:
    'an acknowledgement is late, so the coordinator aborts; its abort to one participant is late, too',
  source:
    '聂鹏程 (Nie Pengcheng), Geekbang, questions and answers no. 14: interrupt the transaction',
  about: 'commits',
  plan(setup) {
    if (!('onMissingAck' in setup.parameters)) {
      return { skip: 'it has no pre-commit' }
    }
    const { leaseMs } = setup
    return {
      ...twoTransactions(setup),
      parameters: { onMissingAck: 'abort', onTimeout: 'by-stage' },
      faults: [
        {
          kind: 'message',
          action: 'delay',
          from: lastOf(setup),
          to: 'client-1',
          operation: 'pre-commit',
          at: 0,
          byMs: leaseMs * 0.8,
        },
        {
          kind: 'message',
          action: 'delay',
          from: 'client-1',
          to: setup.servers[0] as string,
          operation: 'abort',
          at: 0,
          byMs: leaseMs * 2,
        },
      ],
    }
  },
})

/** No process crashes: a participant that takes a timeout for a crash must still decide as the others do. */
export const lateDecision = defineScenario({
  name: 'late-decision',
  summary: 'the commit message to the last participant is delayed by three timeouts',
  source: 'Bernstein, Hadzilacos, Goodman (1987), section 7.5: timeouts cannot tell slow from dead',
  about: 'commits',
  plan: (setup) => ({
    ...twoTransactions(setup),
    faults: [
      {
        kind: 'message',
        action: 'delay',
        from: 'client-1',
        to: lastOf(setup),
        operation: 'commit',
        at: 0,
        byMs: setup.leaseMs * 3,
      },
    ],
  }),
})
