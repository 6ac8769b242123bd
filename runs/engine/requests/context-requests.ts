/** Chooses what the deciding requests depend on. Without it, the steps would show the last requests, and not the one that made the mistake. */

import type { Breach } from '../endings/endings.ts'
import { isClient } from '../plan/lock-setup.ts'
import { effectOf, grouped, isFraming, writerOf } from './deciding-requests.ts'
import type { RequestGroup } from './deciding-requests.ts'
import { pushText } from './reply-words.ts'
import type { LoggedRequest, ProcessEnd, RequestLog } from './request-log.ts'

/** The part of a run that a defect is about. */
export interface Scope extends Pick<Breach, 'hold' | 'stage'> {
  /** When the rule was broken. */
  readonly atMs: number
  /** The other holds in the violation. */
  readonly rivals: readonly string[]
  /** The client that did not get the lock, if that is the harm. */
  readonly waiter: string | undefined
}

const hasWritten = ({ isWrite, result }: LoggedRequest): boolean => isWrite && result === 'done'

/** The write by which a hold has got the lock, or its place in the queue. */
export const entryOf = (
  log: RequestLog,
  past: readonly LoggedRequest[],
  hold: string | undefined,
) => {
  const own = past.filter((one) => one.hold === hold && one.stage === 'acquire')
  const take = own.findLast((one) => effectOf(one) === 'takes' && one.after?.hold === hold)
  return take ? [...new Set([writerOf(log, take), take])] : own.filter(hasWritten).slice(-1)
}

/** Whether a target is the same as another, or a folder above it. */
const covers = (target: string, other: string): boolean =>
  other === target || other.startsWith(`${target}/`)

/** The last write before this point to one of these keys, rows or nodes, or to their parent. */
const lastWriteTo = (past: readonly LoggedRequest[], targets: readonly string[], index: number) =>
  past.findLast(
    (one) =>
      hasWritten(one) &&
      one.done.index < index &&
      one.targets.some((target) => targets.some((other) => covers(target, other))),
  ) ?? []

const PUSHES_MAX = 2

/** The last notifications that the blamed client got while it asked for the lock, or held it. */
export const pushesIn = ({ pushes, facts, indexOf }: RequestLog, { hold, atMs, waiter }: Scope) => {
  const ofHold = facts.filter((one) => 'hold' in one && one.hold === hold)
  const asked = ofHold.find(({ kind }) => kind === 'acquiring')
  if (asked === undefined) return []
  const until =
    waiter === undefined ? atMs : (ofHold.findLast(({ kind }) => kind === 'released')?.atMs ?? atMs)
  return pushes
    .filter((one) => one.node === asked.node && one.index > indexOf(asked) && one.atMs <= until)
    .flatMap((one) => {
      const text = pushText(one.body)
      return text === undefined ? [] : { ...one, text }
    })
    .slice(-PUSHES_MAX)
}

/** The daemons that have ended, and the last background process of the blamed hold that ended before its work did. */
export const processEndsIn = (
  { processEnds, facts }: RequestLog,
  { hold, stage, atMs }: Pick<Scope, 'hold' | 'stage' | 'atMs'>,
): readonly ProcessEnd[] => {
  const { atMs: workMs = Infinity } =
    facts.find((one) => one.kind === 'releasing' && one.hold === hold) ?? {}
  return processEnds
    .filter(
      (one) =>
        one.atMs <= atMs &&
        (!isClient(one.node) || (stage === 'work' && one.hold === hold && one.atMs < workMs)),
    )
    .filter((one, _index, all) => all.findLast(({ node }) => node === one.node) === one)
}

const firstOf = ({ volley }: RequestGroup): LoggedRequest => volley[0]

/** So many kinds of requests are shown of the work of a hold, and of a daemon. */
const KINDS_MAX = 2

/** These groups, and those that they depend on. */
export const withContext = (
  log: RequestLog,
  deciding: readonly RequestGroup[],
  scope: Scope,
): { readonly groups: readonly RequestGroup[]; readonly single: readonly LoggedRequest[] } => {
  const { hold, stage, atMs, rivals, waiter } = scope
  const past = log.requests.filter((one) => one.atMs <= atMs)
  const lastKinds = (wanted: (one: LoggedRequest) => boolean) =>
    grouped(past.filter((one) => wanted(one) && !isFraming(one))).slice(-KINDS_MAX)
  const shown = new Set(deciding.flatMap(({ volley, repeats }) => [volley, ...repeats].flat()))
  const background = [
    // What a holder did before its release can be the reason why the lock stays.
    ...(waiter !== undefined && stage === 'release'
      ? lastKinds((one) => one.hold === hold && one.stage === 'work')
      : []),
    ...(waiter === undefined
      ? []
      : [
          ...lastKinds((one) => one.hold === hold && one.stage === 'release'),
          ...lastKinds(({ client }) => !isClient(client)),
        ]),
  ].filter((group) => !shown.has(firstOf(group)))
  const refused = deciding
    .map(firstOf)
    .filter(({ result, seen }) => result !== 'done' && seen !== undefined)
  return {
    groups: [...deciding, ...background],
    single: [
      ...[hold, ...rivals].flatMap((name) => {
        const entry = entryOf(log, past, name)
        // Without a reply, the client must have learnt of its grant in another way.
        const isUnseen = name !== hold && entry.some(({ seen }) => seen === undefined)
        const last = past.findLast((one) => one.hold === name && one.stage === 'acquire')
        return isUnseen && last !== undefined ? [...entry, last] : entry
      }),
      // A lock that somebody holds explains a refusal by itself.
      ...refused
        .filter(({ before }) => before === undefined && waiter !== undefined)
        .flatMap(({ targets, done }) => lastWriteTo(past, targets, done.index)),
      ...pushesIn(log, scope).flatMap(({ body, index }) => {
        const { path } = Object(body) as { readonly path?: unknown }
        return typeof path === 'string' ? lastWriteTo(past, [path], index) : []
      }),
    ],
  }
}
