/** The values by which holds can be told apart, and which of them a request looks at. */

import { HINTS } from '../../../engine/endings/hints.ts'
import type { Hint } from '../../../engine/endings/hints.ts'
import { withoutNoise } from '../../../engine/requests/message-rows.ts'
import { spokenWords } from '../../../engine/requests/quoted-text.ts'
import type { LoggedRequest } from '../../../engine/requests/request-log.ts'
import { sentValuesOf, valuesIn } from '../../../engine/requests/request-result.ts'
import type { ForeignWrite, SuspectHold } from './cause.ts'

/** What follows WHERE in SQL, or IF in the request of a model. */
export const conditionIn = ({ text }: LoggedRequest): string =>
  / (?:where|if) (.*?)(?: (?:returning|then) .*)?$/i.exec(text)?.[1] ?? ''

/** Whether the condition of a request asks for more than the name of the lock. */
export const checksMoreThanName = (request: LoggedRequest): boolean =>
  / and /i.test(conditionIn(request))

const literalsIn = (text: string): readonly string[] =>
  text.split("'").filter((_part, at) => at % 2 === 1)

/** The values that a request has sent and stored. */
export const storedBy = (request: LoggedRequest | undefined): readonly string[] => {
  if (request === undefined) return []
  const { accesses, body, text } = request
  if (accesses.length === 0) return literalsIn(text.replace(conditionIn(request), ''))
  const sent = sentValuesOf([body, accesses.map(({ command }) => command)]).concat(
    sentValuesOf(body),
  )
  return accesses
    .flatMap(({ after, hasWritten }) =>
      hasWritten ? Object.entries(after?.values ?? {}).flat() : [],
    )
    .filter((value) => sent.includes(value) && !/^(?:true|false|)$/.test(value))
}

/** The stored values that a request has read or compared. */
export const examinedBy = (request: LoggedRequest): readonly string[] => {
  const condition = conditionIn(request)
  if (request.accesses.length === 0) return literalsIn(condition)
  const columns: readonly string[] = condition.match(/\w+/g) ?? []
  return request.accesses.flatMap(({ before, command, reply }) => {
    const stored = Object.entries(before?.values ?? {})
    if (command === undefined)
      return stored.flatMap(([name, value]) => (columns.includes(name) ? value : []))
    const {
      op,
      by: _step,
      value: _written,
      pairs: _pairs,
      ...rest
    } = command as Record<string, unknown>
    const named = valuesIn([
      rest,
      reply?.ok === true && typeof reply.value !== 'number' && reply.value,
    ])
    // A hash may have a field for each owner.
    const isByField = op === 'hexists' || op === 'hdel' || 'script' in rest
    return stored
      .flatMap(([name, value]) => (isByField ? [name, value] : value))
      .filter((one) => named.includes(one))
  })
}

export const carries = ({ body, text }: LoggedRequest, value: string): boolean =>
  [...sentValuesOf(body), ...literalsIn(text)].includes(value)

export const quotedValue = (value: string): string =>
  `"${spokenWords([withoutNoise(value)]).slice(0, 40)}"`

/** The repair of a release or a renewal that does not compare the owner on the server. */
export const compareOwner = (
  { takeOf }: SuspectHold,
  { write, victim, effect }: ForeignWrite,
): readonly Hint[] => {
  const theirs = storedBy(takeOf(victim.hold))
  const take = takeOf()
  const lacksValue =
    take !== undefined &&
    take.accesses.length > 0 &&
    storedBy(take).every((one) => theirs.includes(one))
  if (lacksValue && checksMoreThanName(write)) return [HINTS.compareNewValue]
  const isRelease = effect === 'removed' || (effect === 'overwrote' && write.stage === 'release')
  return [
    isRelease ? HINTS.compareAndDelete : HINTS.compareAndRenew,
    ...(lacksValue ? [HINTS.newValue] : []),
  ]
}
