/** Accepted differences between the Consul model and the real server. */

import type { Comparison } from '../comparison.ts'
import { get, put, watch } from './requests.ts'
import { isFound } from './steps.ts'
import type { RecordedStep, Recording, Sequence } from './steps.ts'

const findsNoKey = (step: RecordedStep | undefined): boolean =>
  isFound(step?.answer) && step.answer.pair === undefined

export const known: Comparison<Sequence, Recording>['known'] = [
  {
    title: 'a write to another key can end a blocking read of a missing key',
    why: 'Later versions of Consul keep waiting, as the model does. The key is still missing in the answer, as it is after a timeout.',
    recording: {
      hasOwnServer: true,
      stallMs: 53,
      steps: [
        { ...get(), answer: { index: 18 }, sentMs: 0, repliedMs: 5 },
        {
          ...watch(),
          answer: { index: 29 },
          sentMs: 4,
          repliedMs: 27,
          meanwhile: { ...put('x', 'b'), answer: true, sentMs: 24, repliedMs: 27 },
        },
      ],
    },
    matches({ step: index, kind }, { steps }) {
      const step = steps[index]
      if (kind !== 'watch: no answer instead of object' || step?.op !== 'watch') return false
      const { key, meanwhile } = step
      const isOtherKey = meanwhile !== undefined && !('key' in meanwhile && meanwhile.key === key)
      return isOtherKey && findsNoKey(steps[index - 1]) && findsNoKey(step)
    },
  },
]
