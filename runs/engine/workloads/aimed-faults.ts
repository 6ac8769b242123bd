/** The table of faults that can be aimed at a client and its servers. The systematic runs of every workload use it. */

import type { AnyFaultPlan, Moment, StallPoint, StallPoints } from '#sim'

/** Whom a fault hits, when, and for how long. */
export interface FaultAim {
  readonly client: string
  readonly servers: readonly string[]
  readonly at: Moment
  readonly forMs: number
}

type AimedFault = (aim: FaultAim) => AnyFaultPlan[]

const requests = ({ client, servers, at }: FaultAim) =>
  servers.map((to) => ({ kind: 'message', at, from: client, to }) as const)

const replies = (aim: FaultAim) =>
  requests(aim).map((sent) => ({ ...sent, from: sent.to, to: sent.from }))

const crashes = ({ servers, at, forMs }: FaultAim) =>
  servers.map((node) => ({ kind: 'crash', node, at, forMs }) as const)

export const AIMED = {
  pause: ({ client, at, forMs }) => [{ kind: 'pause', node: client, at, forMs }],
  suspend: ({ client, at, forMs }) => [{ kind: 'suspend', node: client, at, forMs }],
  crash: ({ client, at }) => [{ kind: 'crash', node: client, at }],
  powerLoss: ({ client, at }) => [{ kind: 'crash', node: client, at, silent: true }],
  /** Without a length, the process gets the usual time to end. */
  stop: ({ client, at, forMs }) => [
    { kind: 'stop', node: client, at, ...(forMs > 0 && { graceMs: forMs }) },
  ],
  lost: (aim) => requests(aim).map((one) => ({ ...one, action: 'lose' })),
  /** Unlike a partition, this lets each request fail at once. */
  allLost: (aim) => requests(aim).map((one) => ({ ...one, action: 'lose', forMs: aim.forMs })),
  replyLost: (aim) => replies(aim).map((one) => ({ ...one, action: 'lose' })),
  late: (aim) => requests(aim).map((one) => ({ ...one, action: 'delay', byMs: aim.forMs })),
  replyLate: (aim) => replies(aim).map((one) => ({ ...one, action: 'delay', byMs: aim.forMs })),
  cutOff: ({ client, servers, at, forMs }) => [
    { kind: 'partition', at, groups: [[client], [...servers]], forMs },
  ],
  restart: crashes,
  serverPowerLoss: (aim) => crashes(aim).map((one) => ({ ...one, silent: true })),
  emptyRestart: (aim) => crashes(aim).map((one) => ({ ...one, losesDisk: true })),
  diskStall: ({ servers, at, forMs }) => servers.map((node) => ({ kind: 'disk', node, at, forMs })),
  lag: ({ servers, at, forMs }) => servers.map((node) => ({ kind: 'lag', node, at, forMs })),
  evict: ({ servers, at }) => servers.map((node) => ({ kind: 'evict', node, at })),
  clockJump: ({ servers, at, forMs }) =>
    servers.map((node) => ({ kind: 'clock', node, at, jumpMs: forMs })),
} as const satisfies Readonly<Record<string, AimedFault>>

/** The servers answer the next request of the client with this error; with a length, all requests in that time. */
export const refusedWith = (error: string, { client, servers, at, forMs }: FaultAim) =>
  servers.map((node): AnyFaultPlan => ({
    kind: 'refuse',
    node,
    error,
    at,
    ...(forMs > 0 ? { forMs } : { from: client }),
  }))

/** A replica gets nothing from its primary for a while, and is promoted. */
export const laggingFailover = (
  nodeName: string,
  lag: Pick<FaultAim, 'at' | 'forMs'>,
  at: Moment,
): AnyFaultPlan[] => [
  { kind: 'partition', groups: [[`${nodeName}-1`], [`${nodeName}-2`]], ...lag },
  { kind: 'failover', to: `${nodeName}-2`, at },
]

/** About as long as a commit takes on network storage. */
const COMMIT_MS = 5

/** A SQL statement is not atomic: with slow commits, one client reads before another has committed. */
export const slowCommits = (node: string, at: Moment, forMs: number): AnyFaultPlan => ({
  kind: 'disk',
  node,
  at,
  forMs,
  writeMs: COMMIT_MS,
})

/** Of the locks of a long statement, so many at each end are tried. */
const LOCKS_AT_END = 2
const SNAPSHOTS_MAX = 4

/** A place inside a statement. */
export interface StallAt {
  readonly after: StallPoint
  readonly nth?: number
}

/** The points of these requests at which the search lets them stall, the likeliest first. */
export const stallsIn = (
  requests: readonly { readonly stallPoints?: StallPoints | undefined }[],
): readonly StallAt[] =>
  (['snapshot', 'lock'] as const).flatMap((after) => {
    const length = requests.reduce((sum, { stallPoints }) => sum + (stallPoints?.[after] ?? 0), 0)
    const isTried = (nth: number): boolean =>
      after === 'snapshot'
        ? nth <= SNAPSHOTS_MAX
        : nth <= LOCKS_AT_END || nth > length - LOCKS_AT_END || nth === Math.ceil(length / 2)
    return Array.from({ length }, (_, index) => index + 1)
      .filter(isTried)
      .map((nth) => (nth === 1 ? { after } : { after, nth }))
  })

export const stalledAt = (point: StallAt, { client, servers, at, forMs }: FaultAim) =>
  servers.map((node): AnyFaultPlan => ({
    kind: 'stall',
    node,
    from: client,
    at,
    ...point,
    byMs: forMs,
  }))
