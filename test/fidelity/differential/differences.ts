/** Known differences between models and their packages, with the reasons. The reference lists them. */

export interface KnownDifference {
  readonly model: string
  readonly what: string
  readonly why: string
  /** Published sequences that show it, with the guarantee. */
  readonly shownBy?: Readonly<Record<string, string>>
}

export const knownDifferences: readonly KnownDifference[] = [
  {
    model: 'node-redlock',
    what: 'The model says when a lock ends that `using()` extends. The package gives the routine only `signal`.',
    why: 'In version 4 the application extends the lock itself and has its `expiration`; the model does both in one way.',
    shownBy: Object.fromEntries(
      'B3b.4 B3b.5 B3b.5/repaired B3b.5b B3b.5b/repaired B3b.6 B3b.6/repaired'
        .split(' ')
        .map((row) => [row, 'exclusion/validity']),
    ),
  },
  {
    model: 'node-redlock',
    what: 'The model says that a released lock was no longer held. Of the package locksim knows only that `release` threw.',
    why: 'Errors of real code are not interpreted, so the release counts as unknown.',
    shownBy: { 'B3a.3': 'ownership' },
  },
  {
    model: 'node-redlock',
    what: 'The first script on each server takes the package another round trip.',
    why: 'It sends EVALSHA, hears NOSCRIPT and sends EVAL. The model sends the script at once.',
  },
  {
    model: 'node-redlock',
    what: 'With `retryCount=0` version 4 tries eleven times in the model, and once in the package if the constructor gets the option.',
    why: 'The model has the option of `lockWithOptions`, where 0 counts as no option.',
  },
  {
    model: 'redis-semaphore',
    what: 'A refresh that is rejected ends the process of the package. In the model the next interval tries again.',
    why: 'The application of the model handles `unhandledRejection`, as services do that log it.',
    shownBy: {
      'B3c.1': 'exclusion/belief, exclusion/effect, lost-update, deadlock-freedom, availability',
      'B3c.1/repaired': 'deadlock-freedom',
    },
  },
  {
    model: 'redis-semaphore',
    what: 'The model says that a released lock was no longer held. `release()` of the package says nothing.',
    why: 'It returns no value in either case.',
  },
  {
    model: 'both',
    what: 'The first call of the package waits for its connection.',
    why: 'ioredis connects when the process starts, in some five round trips. Models begin with open connections.',
  },
]
