/** Functions and values of the host that a run must not use: time, randomness, input, asynchronous work, and what depends on the engine. */

/** A function or value that is trapped. */
export interface Trap {
  readonly owner: object
  readonly key: string
  /** As in source code. */
  readonly name: string
  /** Completes "called it, which …". */
  readonly because: string
  /** Completes "use …". */
  readonly instead: string
  /** Whether it is a value, not a function. */
  readonly isValue: boolean
  /** Whether it is only set permanently, because setting it for each run would be slow. */
  readonly isLasting: boolean
}

/** What to use instead. */
export const CLOCK = '`yield* clock()` or `yield* monotonic()`'
export const SLEEP = '`yield* sleep(ms)`'
export const STREAMS = '`me.token()` or `me.jitterMs(max)`'
export const SERVICES = 'the clients in `me.services`'
export const PARAMETERS = 'a parameter of the lock'
const WHOLE = 'integers, `*`, `/` and `Math.floor()`'

const DIFFERS = 'would make the run differ from machine to machine'
const BITS = 'may round differently on another engine'
const COLLECTED = 'depends on when garbage is collected'
const ENDS = 'would end locksim itself'

/** Functions or values of one object, with a common text in front of their names. */
export interface Group {
  readonly owner: object | undefined
  readonly prefix: string
  readonly keys: readonly string[]
  readonly instead: string
  readonly because?: string
  readonly isValue?: boolean
  readonly isLasting?: boolean
}

/** Functions that go on by themselves. */
export const TIMERS = ['setTimeout', 'setInterval', 'setImmediate']
const CHANCE = ['randomUUID', 'getRandomValues']

const GLOBALS: readonly Group[] = [
  { owner: Date, prefix: 'Date.', keys: ['now'], instead: CLOCK },
  { owner: globalThis, prefix: 'new ', keys: ['Date'], instead: CLOCK },
  { owner: performance, prefix: 'performance.', keys: ['now', 'mark', 'measure'], instead: CLOCK },
  { owner: process, prefix: 'process.', keys: ['hrtime', 'uptime'], instead: CLOCK },
  { owner: process.hrtime, prefix: 'process.hrtime.', keys: ['bigint'], instead: CLOCK },
  { owner: process, prefix: 'process.', keys: ['nextTick'], instead: SLEEP },
  {
    owner: process,
    prefix: 'process.',
    keys: ['cpuUsage', 'memoryUsage', 'resourceUsage', 'cwd'],
    instead: PARAMETERS,
  },
  {
    owner: process,
    prefix: 'process.',
    keys: ['exit', 'abort', 'kill'],
    because: ENDS,
    instead: '`return`, or `throw` an error',
  },
  { owner: Math, prefix: 'Math.', keys: ['random'], instead: STREAMS },
  {
    owner: Math,
    prefix: 'Math.',
    keys: [
      ...['sin', 'cos', 'tan', 'asin', 'acos', 'atan', 'sinh', 'cosh', 'tanh', 'asinh', 'acosh'],
      ...['atanh', 'atan2', 'exp', 'expm1', 'log', 'log1p', 'log2', 'log10', 'cbrt', 'hypot'],
    ],
    because: BITS,
    instead: WHOLE,
  },
  { owner: crypto, prefix: 'crypto.', keys: CHANCE, instead: STREAMS },
  { owner: globalThis, prefix: '', keys: [...TIMERS, 'queueMicrotask'], instead: SLEEP },
  { owner: AbortSignal, prefix: 'AbortSignal.', keys: ['timeout'], instead: SLEEP },
  { owner: Atomics, prefix: 'Atomics.', keys: ['wait', 'waitAsync'], instead: SLEEP },
  { owner: globalThis, prefix: '', keys: ['fetch'], instead: SERVICES },
  {
    owner: globalThis,
    prefix: 'new ',
    keys: ['XMLHttpRequest', 'WebSocket', 'EventSource', 'MessageChannel', 'BroadcastChannel'],
    instead: SERVICES,
  },
  {
    owner: globalThis,
    prefix: 'new ',
    keys: ['WeakRef', 'FinalizationRegistry'],
    because: COLLECTED,
    instead: 'a `Map`, and delete its entries yourself',
  },
]

/** The traps of these groups; what this Node does not have has none. */
export const trapsOf = (groups: readonly Group[]): readonly Trap[] =>
  groups.flatMap(
    ({ owner, prefix, keys, instead, because = DIFFERS, isValue = false, isLasting = false }) =>
      owner === undefined
        ? []
        : keys
            .filter((key) => key in owner)
            .map((key): Trap => {
              const name = isValue ? `${prefix}${key}` : `${prefix}${key}()`
              return { owner, key, name, because, instead, isValue, isLasting }
            }),
  )

/** The traps that are set for each run. */
export const TRAPS: readonly Trap[] = trapsOf(GLOBALS)
