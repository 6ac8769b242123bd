/** Whether a lock reacts to SIGTERM. Only then do its random plans have the fault `stop` by default, so that other locks keep their plans. */

import { isLock } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { SimulationError } from '#sim'
import { DEFAULTS } from '../plan/defaults.ts'
import { InputError } from '../plan/errors.ts'
import { wordsOfParameter } from '../plan/fencing.ts'
import { isTrusted } from '../plan/loaded.ts'
import type { Plan, PlanInput } from '../plan/plan.ts'
import { lockSetupWith } from '../run/resolve-plan.ts'
import { Runner } from './runner.ts'
import { runTrial } from './trial.ts'

const EVENTS_MAX = 5_000

/** Whether the lock's code looks for the signal in a run in which the holder gets it while another client waits. */
const notices = (lock: AnyAlgorithm, parameters: Plan['parameters']): boolean => {
  let isNoticed = false
  try {
    const { leaseMs } = lockSetupWith(lock, parameters)
    const plan: Partial<PlanInput> = {
      parameters,
      workload: { startMs: [0, leaseMs / 10], workMs: leaseMs * 1.5, retryMs: leaseMs / 10 },
      // Either may be first, if the lock refuses until it is connected. Its work may add a handler, too.
      faults: ['client-1', 'client-2'].map((node) => ({
        kind: 'stop',
        node,
        at: { node, event: 'granted', afterMs: 1 },
        graceMs: leaseMs * 3,
      })),
      // The signal needs a grant, which may come after many leases.
      horizonMs: DEFAULTS.horizonMs + leaseMs * 4,
      eventsMax: EVENTS_MAX,
    }
    runTrial(new Runner(lock), plan, {
      stopNoticed: () => (isNoticed = true),
      until: ({ kind }) => isNoticed || kind === 'crashed',
    })
  } catch (error) {
    // The first run that the user starts reports it.
    if (!(error instanceof SimulationError || error instanceof InputError)) throw error
  }
  return isNoticed
}

/** The defaults, and each other value of a flag or a choice. */
const settingsOf = ({ parameters }: AnyAlgorithm): readonly Plan['parameters'][] => [
  {},
  ...Object.entries(parameters).flatMap(([name, definition]) =>
    wordsOfParameter(definition)
      .filter((value) => value !== definition.default)
      .map((value) => ({ [name]: value })),
  ),
]

const known = new WeakMap<AnyAlgorithm, boolean>()

/** Whether a lock declares that it reacts to SIGTERM, or does so in a trial run. The first call may run its code. */
export const reactsToStop = (algorithm: AnyAlgorithm): boolean => {
  if (!isLock(algorithm)) return false
  const reacts =
    algorithm.reactsToStop ??
    known.get(algorithm) ??
    (!isTrusted(algorithm) && settingsOf(algorithm).some((one) => notices(algorithm, one)))
  known.set(algorithm, reacts)
  return reacts
}

/** Saves the trial run for a lock whose source shows that it cannot react. */
export const noteIgnoresStop = (algorithm: AnyAlgorithm): void => void known.set(algorithm, false)
