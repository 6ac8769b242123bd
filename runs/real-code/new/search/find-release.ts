/** Finds the call that frees a lock, and its arguments, by trying the likely ones. */

import { sqlRunnerOf } from '../../adapter/backends/postgres/transaction-handles.ts'
import type { ModuleDraft, Release } from '../draft/draft.ts'
import type { ModuleBuilder } from '../draft/module-builder.ts'
import { fieldsOf, isOptional, kindOf } from '../draft/parameter-kind.ts'
import { OWNER } from '../draft/slots.ts'
import type { Member, MemberReader } from '../source/member-reader.ts'
import type { Parameter } from '../source/signatures.ts'
import { shapeOf } from '../source/type-shape.ts'
import { objectLiteral } from '../text.ts'
import { RELEASE_NAME } from './candidates.ts'
import { resultParts } from './read-refusal.ts'
import type { ResultPart } from './read-refusal.ts'
import { resultIn } from './trial-run.ts'
import type { Workbench } from './workbench.ts'

const TRIES_MAX = 16
const TRIES_PER_FUNCTION = 6
const KEY = /name|key|resource/i
const STOP = /^(?:stop|shut_?down|close|destroy|on\w*(?:Destroy|Shutdown))/i
/** These free any lock, so they would hide a mistake in the usual release. */
const FORCED = /force|all(?![a-z])|expired|stale|unsafe/i

/** The values that a release can get. */
interface Available {
  readonly built: ModuleBuilder
  readonly parts: readonly ResultPart[]
}

/** The arguments for a parameter, the most likely first. An optional token is passed, too. */
const optionsFor = (parameter: Parameter, available: Available): readonly string[] => {
  const { built, parts } = available
  const { name } = parameter
  const kind = kindOf(parameter)
  const textsOf = (matches: (part: ResultPart) => boolean) =>
    parts.filter(matches).map(({ text }) => text)
  const passedAs = (role: string) =>
    built.slots.flatMap((slot) => (slot.role === role && built.passed.get(slot.name)) || [])
  const same = [built.passed.get(name) ?? [], textsOf((part) => part.name === name)].flat()
  const objects = textsOf(({ value }) => typeof value === 'object' && value !== null)
  const isScalar = ({ value }: ResultPart): boolean =>
    typeof value === 'string' || typeof value === 'number'
  const tokens = [
    ...textsOf((part) => isScalar(part) && (part.name === '' || OWNER.test(part.name))),
    ...passedAs('owner'),
  ]
  if (kind === 'function') return ['undefined']
  if (kind === 'record') {
    const fields = fieldsOf(parameter).map(
      (field) =>
        [
          field.name,
          kindOf(field) === 'record' ? '{}' : `${optionsFor(field, available)[0]}`,
        ] as const,
    )
    const made = objectLiteral(fields.filter(([, text]) => text !== 'undefined'))
    const fits = fields.some(([field]) => parts.some((part) => part.name === field))
    return fits
      ? [...objects.slice(0, 1), made, ...same]
      : [...textsOf((part) => part.name === name), made, ...same, ...objects]
  }
  if (parameter.isOptional) return [...same, ...(OWNER.test(name) ? tokens : []), 'undefined']
  if (kind !== 'plain') return [...same, ...objects, ...built.variables, 'undefined']
  const whole = shapeOf(parameter.type).kind === 'unknown' ? objects.slice(0, 1) : []
  const likely = KEY.test(name)
    ? [passedAs('key'), tokens]
    : OWNER.test(name)
      ? [tokens, passedAs('key')]
      : [whole, tokens, passedAs('key')]
  const last = isOptional(parameter) ? 'undefined' : 'value'
  return [...new Set([...same, ...likely.flat(), ...textsOf(isScalar), ...whole, last])]
}

/** Lists of arguments, ordered by the sum of their ranks. */
const argumentLists = (
  { parameters }: Member,
  available: Available,
): readonly (readonly string[])[] =>
  parameters
    .reduce(
      (lists, parameter) =>
        lists
          .flatMap(({ given, rank }) =>
            optionsFor(parameter, available).map((text, index) => ({
              given: [...given, text],
              rank: rank + index,
            })),
          )
          .toSorted((one, other) => one.rank - other.rank)
          .slice(0, TRIES_PER_FUNCTION),
      [{ given: [] as string[], rank: 0 }],
    )
    .map(({ given }) => given.slice(0, given.findLastIndex((text) => text !== 'undefined') + 1))

/** The functions of a result, also those in a list and those for `await using`. */
const functionsOf = (result: unknown, reader: MemberReader): readonly Member[] => {
  const symbols = [result, Object.getPrototypeOf(result ?? {})].flatMap((one) =>
    Object.getOwnPropertySymbols(Object(one)),
  )
  const names = [
    ...(Array.isArray(result)
      ? result.flatMap((one, index) => (typeof one === 'function' ? `${index}` : []))
      : []),
    ...(symbols.some(({ description }) => description?.endsWith('asyncDispose'))
      ? ['Symbol.asyncDispose']
      : []),
  ]
  return [
    ...reader.membersOf(result),
    ...names.map((name): Member => ({ name, kind: 'function', isPublic: true, parameters: [] })),
  ]
}

/** The object in the name of a function: `OrderLock` in `tryAcquireOrderLock`. */
const objectOf = (name: string): string => name.replace(/^(?:try[A-Z])?[a-z]+/, '')

/** The release of a draft. If none frees the lock, it is the one that is named so, because that may be the defect. */
export const findRelease = (
  bench: Workbench,
  draft: ModuleDraft,
  reader: MemberReader,
): Release | 'none' => {
  const { called, siblings } = draft.candidate
  const [result] = bench.run(draft).grants.map(resultIn)
  const available = { built: bench.write(draft).built, parts: resultParts(result, reader) }
  const isCounterpart = ({ name }: Member): number =>
    Number(objectOf(name) === objectOf(called.name))
  // The `release` of a connection only returns it to its pool.
  const isConnection =
    sqlRunnerOf(result) !== undefined && siblings.some(({ name }) => RELEASE_NAME.test(name))
  const all = [
    ...(isConnection ? [] : functionsOf(result, reader)).map((member) => ({
      member,
      isOfValue: true,
    })),
    ...siblings
      .toSorted((one, other) => isCounterpart(other) - isCounterpart(one))
      .map((member) => ({ member, isOfValue: false })),
  ].filter(
    ({ member }) =>
      member.kind === 'function' &&
      member.isPublic &&
      member !== called &&
      !FORCED.test(member.name),
  )
  const matching = (pattern: RegExp) =>
    all.filter(
      ({ member, isOfValue }) =>
        pattern.test(member.name) || (isOfValue && /^\d*$/.test(member.name)),
    )
  // A leader that only gives up its key would be elected again.
  const stops = draft.form === 'leader' ? matching(STOP) : []
  const named =
    stops.length > 0
      ? stops
      : matching(RELEASE_NAME).filter(({ member }) => !/^(?:is|has|wait|on)[A-Z]/.test(member.name))
  // These would end the connection, and with it a lock of the session.
  const others = all.filter(
    ({ member, isOfValue }) =>
      isOfValue ||
      !(STOP.test(member.name) || /connect|quit|flush|^(?:get|is|has)/.test(member.name)),
  )
  const releases = (named.length > 0 ? named : others).flatMap((one) =>
    argumentLists(one.member, available)
      .slice(0, named.length > 0 ? undefined : 2)
      .map((given) => ({ ...one, given })),
  )
  const frees = (release: Release): boolean =>
    bench.run({ ...draft, release }).held.some(({ isLeft }) => !isLeft)
  return (
    releases.slice(0, TRIES_MAX).find(frees) ??
    (named.length > 0 ? releases[0] : undefined) ??
    'none'
  )
}
