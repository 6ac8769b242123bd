/** The contract of a cause: a pattern in the requests of a failing run, whichever rule is broken. */

// A cause points at requests that exist, and at what they did. Causes that reasoned from a missing
// request or from an order gave wrong advice half of the time, so those are left to the rules.

import type { FactEvent } from '#sim'
import type { Breach, Ending } from '../../../engine/endings/endings.ts'
import type { Hint } from '../../../engine/endings/hints.ts'
import {
  effectOf,
  requestBehindChange,
  writerOf,
} from '../../../engine/requests/deciding-requests.ts'
import { lineNumber } from '../../../engine/requests/hanging-call.ts'
import type { LoggedRequest, RequestLog } from '../../../engine/requests/request-log.ts'

interface FoundCause {
  readonly requests: readonly LoggedRequest[]
  /** The lines to show, if they are not those of the requests. */
  readonly lines?: readonly (string | undefined)[] | undefined
  /** Each word of it comes from the log. */
  readonly fact: string
  /** Empty if a repair would be a guess. */
  readonly repairs: readonly Hint[]
  /** Set if the hint of the broken rule would mislead beside this cause. */
  readonly excludesHints?: true
  /** Set if the code may still be meant that way, so that the declaration of the rule is offered. */
  readonly mayBeMeant?: true
}

export type Cause = (suspect: SuspectHold) => FoundCause | undefined

/** The hold that broke a rule, in its run. */
export interface SuspectHold {
  readonly log: RequestLog
  readonly isWait: boolean
  readonly ending: Ending
  readonly breach: Breach
  /** All requests up to the harm in the order of the servers, and those of this hold. */
  readonly past: readonly LoggedRequest[]
  readonly own: readonly LoggedRequest[]
  /** The request by which a hold got its grant; this hold by default. */
  readonly takeOf: (hold?: string) => LoggedRequest | undefined
  readonly factOf: (kind: FactEvent['kind'], hold?: string) => FactEvent | undefined
  /** Set if a request of this hold has ended or renewed another one. */
  readonly foreign?: ForeignWrite | undefined
  /** Runs one client that takes the lock several times without a fault. */
  readonly runAlone: () => RequestLog
}

export interface ForeignWrite {
  readonly write: LoggedRequest
  readonly victim: { readonly client: string; readonly hold: string }
  readonly effect: 'removed' | 'overwrote' | 'renewed'
}

const foreignWriteIn = (log: RequestLog, { hold, atMs }: Breach): ForeignWrite | undefined => {
  const victim = log.facts
    .filter((one) => one.kind === 'service-revoked' || one.kind === 'service-prolonged')
    .find((one) => one.atMs === atMs && one.by?.hold === hold && one.hold !== hold)
  const request = victim && requestBehindChange(log, victim)
  if (victim === undefined || request === undefined) return undefined
  const write = writerOf(log, request)
  const isReplaced =
    request.after?.hold === hold ||
    (write.stage !== 'release' &&
      write.store === 'redis' &&
      write.accesses.at(-1)?.after !== undefined)
  const ended = isReplaced ? 'overwrote' : 'removed'
  return { write, victim, effect: victim.kind === 'service-prolonged' ? 'renewed' : ended }
}

export const suspectIn = (
  log: RequestLog,
  ending: Ending,
  breach: Breach,
  { isWait, runAlone }: Pick<SuspectHold, 'isWait' | 'runAlone'>,
): SuspectHold => {
  const { hold, atMs = Infinity } = breach
  const past = log.requests
    .filter((one) => one.atMs <= atMs)
    .toSorted((one, other) => one.done.index - other.done.index)
  return {
    log,
    isWait,
    ending,
    runAlone,
    breach,
    past,
    own: past.filter((one) => one.hold === hold),
    takeOf(name = hold) {
      const take = past.find((one) => one.hold === name && effectOf(one) === 'takes')
      return take && writerOf(log, take)
    },
    factOf: (kind, name = hold) =>
      log.facts.find((one) => one.kind === kind && 'hold' in one && one.hold === name),
    foreign: ending.by === undefined ? undefined : foreignWriteIn(log, breach),
  }
}

/** How a sentence names a request: `DELETE (line 12)`. */
export const nameOfRequest = ({ verb, line }: LoggedRequest): string => withLine(verb, line)

export const withLine = (name: string, line: string | undefined): string =>
  line === undefined ? name : `${name} (line ${lineNumber(line)})`

/** Whether the caller of one request had its reply before the other was sent. */
export const isSeenBefore = ({ seen }: LoggedRequest, { sent }: LoggedRequest): boolean =>
  seen !== undefined && seen.index < sent.index

export const haveSameTarget = (one: LoggedRequest, other: LoggedRequest): boolean =>
  one.targets.some((target) => other.targets.includes(target))

/** Whether a request asks to be told of a change. WATCH of Redis does not. */
export const listens = ({ verb, body }: LoggedRequest): boolean => {
  const { watch, fromRevision } = Object(body) as Record<string, unknown>
  return /^(?:P?SUBSCRIBE|LISTEN)$/.test(verb) || watch === true || fromRevision !== undefined
}
