/** A group of requests as a step of the evidence: what was sent, its reply, and its effect. */

import { inMs, numeral } from '#checkers'
import { RACE_MS } from '../endings/hindrances.ts'
import { given } from '../plan/defaults.ts'
import { roundedDuration } from '../plan/fault-words.ts'
import { isClient } from '../plan/lock-setup.ts'
import { effectOf, isFraming } from './deciding-requests.ts'
import type { RequestGroup } from './deciding-requests.ts'
import { effectText, stateText } from './effect-words.ts'
import type { Evidence } from './evidence.ts'
import { asIntegers, readableReply } from './message-rows.ts'
import { nodesText } from './nodes-text.ts'
import { quotedText, spokenWords } from './quoted-text.ts'
import type { LoggedRequest, RequestLog, TracePosition } from './request-log.ts'
import { hasReply } from './traced-requests.ts'

type PlacedStep = Evidence[number] & TracePosition

/** One text, or if the servers differ, each with its servers. */
const perServer = (volley: readonly LoggedRequest[], textOf: (one: LoggedRequest) => string) => {
  const texts = [...new Set(volley.map(textOf))]
  const serversOf = (text: string) =>
    nodesText(volley.filter((one) => textOf(one) === text).map(({ to }) => to))
  return texts.length === 1
    ? texts.join()
    : texts.map((text) => `${text} (${serversOf(text)})`).join(', ')
}

const DURING = { work: 'during its work', idle: 'after its call has returned' }

/** The words before a request. `sentAt` is given if it takes effect much later than it was sent. */
const leadOf = (
  { client, stage }: LoggedRequest,
  sentAt: string | undefined,
  isExecuted: boolean,
): string => {
  const isOfCall = isClient(client) && (stage === 'acquire' || stage === 'release')
  const when =
    isClient(client) && (stage === 'work' || stage === 'idle') ? DURING[stage] : undefined
  if (sentAt === undefined)
    return `${isOfCall ? `${client}’s ${stage}` : when ? `${client}, ${when},` : client} sends`
  const what = isOfCall ? `${client}’s ${stage}` : `a request of ${client}`
  return `${what}, sent at ${sentAt}${when ? ` ${when}` : ''}, ${isExecuted ? 'is finally executed' : 'finally arrives'}:`
}

const withShortIds = (reply: string): string =>
  spokenWords([reply]).replace(/^(?=.*\d)(\w{4})[\w-]{20,}…?$/, '$1…')

const COMMANDS_MAX = 4

/** The commands that a script or MULTI has run. Of many, those that have written come first. */
const innerCommands = ({ accesses, verb }: LoggedRequest): readonly string[] => {
  const inner = accesses.filter(
    ({ command }, at) =>
      /^(?:EVAL|EXEC)$/.test(verb) &&
      !('script' in Object(command)) &&
      command !== accesses[at - 1]?.command,
  )
  const kept = inner
    .toSorted((one, other) => Number(other.hasWritten) - Number(one.hasWritten))
    .slice(0, COMMANDS_MAX)
  return [
    ...inner
      .filter((one) => kept.includes(one))
      .map(
        ({ command, reply }) =>
          `${quotedText(command)} → ${withShortIds(asIntegers(readableReply(reply)))}`,
      ),
    ...(inner.length > kept.length ? [`and ${inner.length - kept.length} more`] : []),
  ]
}

/** The state of the key that a request is about, if that is not the key of the lock. */
const otherKeyText = (
  { requests }: RequestLog,
  { accesses }: LoggedRequest,
  when: 'before' | 'after',
) => {
  const access = accesses.at(when === 'before' ? 0 : -1)
  if (access?.command === undefined || accesses.some(({ key }) => key !== access.key))
    return undefined
  const changes = requests.filter((one) => effectOf(one) === 'takes')
  const isOfLock =
    changes.length === 0
      ? !accesses.some(({ hasWritten }) => hasWritten)
      : changes.some(({ targets }) => targets.includes(access.key))
  if (isOfLock) return undefined
  const writer = access[when]?.writer.client
  return `${spokenWords([access.key])} ${writer === undefined ? 'does not exist' : `is set by ${writer}`}`
}

interface StepOptions {
  readonly showsHolder: boolean
  /** When the rule was broken. */
  readonly harmMs: number
}

const requestStep = (
  log: RequestLog,
  group: RequestGroup,
  volley: RequestGroup['volley'],
  { showsHolder, harmMs }: StepOptions,
): PlacedStep => {
  const { repeats } = group
  const [{ atMs, client, line = null, body }] = volley
  const handled = volley.filter((one) => hasReply(one) || effectOf(one) !== 'none')
  // Rounding must not hide that the expiry has moved.
  const isSlight = handled.some(
    (one) =>
      effectOf(one) !== 'none' &&
      stateText(one.before, roundedDuration) === stateText(one.after, roundedDuration),
  )
  const timeText = isSlight ? inMs : roundedDuration
  const telling = handled.filter((one) => !isFraming(one) || effectOf(one) !== 'none')
  const held = (when: 'before' | 'after') =>
    perServer(
      showsHolder ? telling : [],
      (one) =>
        one.permits?.[when] ?? otherKeyText(log, one, when) ?? stateText(one[when], timeText),
    ) || null
  const [first = volley[0]] = handled.toSorted((one, other) => one.done.index - other.done.index)
  const blockers = [
    ...new Set(
      first.blockers.map(
        (one) =>
          log.requests.findLast(
            ({ connection, sent }) => connection === one && sent.index < first.done.index,
          )?.client ?? one.client,
      ),
    ),
  ]
  const hasStopped = log.facts.some(
    (one) =>
      one.kind === 'crashed' &&
      one.node === client &&
      log.indexOf(one) > first.sent.index &&
      log.indexOf(one) < first.done.index,
  )
  const isSlow = hasStopped || first.done.atMs - atMs > RACE_MS
  // What matters about a request that is executed after the harm is that it had no reply.
  const isAfterHarm = isSlow && first.done.atMs > harmMs + RACE_MS
  const remarks = [
    ...(group.volley.length > 1 && new Set(volley.map(({ reply }) => reply)).size === 1
      ? [`to ${nodesText(volley.map(({ to }) => to))}`]
      : []),
    ...(repeats.length > 0
      ? [`${numeral(repeats.length + 1)} times since ${roundedDuration(group.volley[0].atMs)}`]
      : []),
    ...(isAfterHarm
      ? [
          `${handled.length > 0 ? 'executed' : 'arrives'} only at ${roundedDuration(first.done.atMs)}`,
        ]
      : []),
    ...(blockers.length > 0 ? [`it waited for ${nodesText(blockers)}`] : []),
  ]
  const commands = innerCommands(first)
  const [heldBefore, heldAfter] = [held('before'), held('after')]
  const isOfLock = telling.every(
    (one) => !one.permits && otherKeyText(log, one, 'after') === undefined,
  )
  const effect =
    heldAfter === null
      ? undefined
      : isOfLock
        ? effectText(telling, timeText)
        : heldBefore === heldAfter
          ? `before and after: ${heldAfter}`
          : `before: ${heldBefore}; after: ${heldAfter}`
  return {
    ...(isAfterHarm ? first.sent : first.done),
    text: leadOf(
      first,
      isSlow && !isAfterHarm ? roundedDuration(atMs) : undefined,
      handled.length > 0,
    ),
    request: {
      line,
      command: quotedText(body),
      reply: perServer(volley, ({ reply = 'no reply' }) => withShortIds(reply)),
      heldBefore,
      heldAfter,
      ...(remarks.length > 0 && { remarks }),
      ...given({ effect }),
      ...(commands.length > 0 && { commands }),
    },
  }
}

/**
 * A group stands where the servers executed its last request, so it follows whatever has caused the repetition. Servers that got it
 * much later have a step of their own.
 */
export const requestSteps = (
  log: RequestLog,
  group: RequestGroup,
  options: StepOptions,
): readonly PlacedStep[] => {
  const parts: [LoggedRequest, ...LoggedRequest[]][] = []
  for (const request of group.repeats.at(-1) ?? group.volley) {
    const part = parts.find(([{ done }]) => Math.abs(done.atMs - request.done.atMs) <= RACE_MS)
    if (part === undefined) parts.push([request])
    else part.push(request)
  }
  return parts.map((volley) => requestStep(log, group, volley, options))
}
