/** Finds out how a function says "not acquired": a second client calls it while the first one has the lock. */

import type { ModuleDraft } from '../draft/draft.ts'
import type { MemberReader } from '../source/member-reader.ts'
import { wordsIn } from '../source/signatures.ts'
import { accessOf, stringLiteral } from '../text.ts'
import { reachOf } from './candidates.ts'
import { leaseWith } from './measure-slots.ts'
import { resultIn } from './trial-run.ts'
import type { Workbench } from './workbench.ts'

const SECOND_START_MS = 50
const WAIT_MAX_MS = 15_000
/** A second call that takes longer has waited. */
const PROMPT_MS = 1_000
const FLAG = /^(?:is|was|has|lock)?_?(?:acquired|success|ok|locked|granted|got|obtained)$/i
const STATUS = /^(?:status|state|kind|type|outcome|result)$/

/** A value or one of its fields, with the expression for it. */
export interface ResultPart {
  readonly name: string
  readonly text: string
  readonly value: unknown
}

/** A getter may need its process, which has ended. */
const fieldOf = (object: unknown, name: string): unknown => {
  try {
    return Reflect.get(Object(object), name)
  } catch {
    return undefined
  }
}

/** A result, followed by its fields. */
export const resultParts = (value: unknown, reader: MemberReader): readonly ResultPart[] => {
  const names = Array.isArray(value)
    ? Object.keys(value)
    : reader
        .membersOf(typeof value === 'object' ? value : undefined)
        .flatMap(({ name, isPublic }) => (isPublic ? name : []))
  return [
    { name: '', text: 'value', value },
    ...names.map((name) => ({ name, text: accessOf('value', name), value: fieldOf(value, name) })),
  ]
}

/** The condition for "not acquired", and whether the second client was kept out. */
export const readRefusal = (bench: Workbench, draft: ModuleDraft, reader: MemberReader) => {
  const { grants, events } = bench.run(draft, {
    startMs: [0, SECOND_START_MS],
    workMs: Math.ceil(Math.min(leaseWith(bench, draft) / 2 || WAIT_MAX_MS, WAIT_MAX_MS)),
    until: (events) =>
      events.some(({ kind }) => kind === 'releasing') ||
      events.filter(({ kind }) => kind === 'granted').length > 1,
  })
  const [granted, refused] = grants.map(resultIn)
  const words = new Set([...reachOf(draft.candidate)].flatMap(wordsIn))
  const isWord = (value: unknown): value is string =>
    typeof value === 'string' &&
    value !== '' &&
    (words.has(value) || /^(?:acquired|locked|granted)$/i.test(value))
  const parts = resultParts(granted, reader).toSorted(
    (one, other) =>
      Number(other.name === '' || FLAG.test(other.name)) -
      Number(one.name === '' || FLAG.test(one.name)),
  )
  const testOf = ({ text }: ResultPart): string => text.replace(/^value(?=.)\.?/, 'value?.')
  const isOther = (part: ResultPart): string =>
    `${testOf(part)} !== ${stringLiteral(String(part.value))}`
  const [seen] = (grants.length < 2 ? [] : parts).flatMap((part) => {
    const { name, value } = part
    const other = name === '' ? refused : fieldOf(refused, name)
    if (Boolean(value) !== Boolean(other)) return `${value ? '!' : ''}${testOf(part)}`
    return isWord(value) && value !== other ? isOther(part) : []
  })
  // What a call that waits returns when it gives up is unknown, so a result must be like that of the grant.
  const [assumed] = parts.flatMap((part) => {
    const { name, value } = part
    if (value === true && FLAG.test(name)) return `!${testOf(part)}`
    return isWord(value) && (name === '' || STATUS.test(name)) ? isOther(part) : []
  })
  const [firstMs = 0, secondMs = Infinity] = events.flatMap(({ kind, atMs }) =>
    kind === 'granted' ? atMs : [],
  )
  const hasWaited = secondMs - firstMs > PROMPT_MS
  // After a wait, a field such as `attempts` differs in a grant, too.
  const refusal =
    (hasWaited ? (assumed ?? seen) : (seen ?? assumed)) ?? (granted ? '!value' : undefined)
  return { refusal, excludes: hasWaited || seen !== undefined }
}
