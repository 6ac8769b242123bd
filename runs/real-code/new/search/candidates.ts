/** Lists the functions that may be the lock, in the order in which they are tried. Names only order them; a trial run decides. */

import type { Node } from '@babel/types'
import { nodesIn, parseFile } from '../../../files/syntax-tree.ts'
import { labelOf } from '../draft/draft.ts'
import type { Candidate, ModuleDraft } from '../draft/draft.ts'
import { leaderSignalsOf } from '../draft/leader-signals.ts'
import { workOf } from '../draft/parameter-kind.ts'
import { declarationOf, dottedName } from '../source/declarations.ts'
import { namedCodeIn } from '../source/member-reader.ts'
import type { Member, MemberReader } from '../source/member-reader.ts'
import { valueIn, wordsIn } from '../source/signatures.ts'

/** Commands and statements with which locks are taken. */
export const TAKES_LOCK =
  /\bNX\b|setnx|advisory_(?:xact_)?lock|\bfor\s+(?:no key\s+)?update\b|\block\s+table\b|on\s*conflict/i
const LOCK_NAME =
  /(?<![bc]|un)lock|acquire|mutex|exclusive|(?<!re)lease|leader|elect(?:ion|or)|claim|^using$/i
export const RELEASE_NAME =
  /release|unlock|^free|dispose|relinquish|resign|step_?down|^(?:drop|remove|delete|clear)\w*lock/i
const OTHER_NAME =
  /^(?:is|has|check|extend|renew|refresh|force|list|reset|clean|stop|close|build|on[A-Z]\w*(?:Destroy|Shutdown))/
/** `lockKey` makes a key, but `lockOrderById` takes a lock. */
const NAMES_VALUE = /(?:Key|Name|Id|Info|Status|Stats|Owner|Holder|Ttl|Error)s?$/
/** Stand-ins for tests, and locks that admit several holders. */
const SECOND_CHOICE = /fake|mock|noop|memory|shared|read(?!y)|semaphore/i
const STARTS_LOOP = /^set(?:Interval|Timeout)$|^(?:sleep|delay)$/

/** The public functions of an object. */
export const candidatesAmong = (
  siblings: readonly Member[],
  owners: Candidate['owners'],
): readonly Candidate[] =>
  siblings
    .filter(({ kind, isPublic }) => kind === 'function' && isPublic)
    .map((called) => ({ owners, called, siblings }))

/** The exported functions, and the methods of exported objects and classes. */
export const candidatesIn = (
  exports: Readonly<Record<string, unknown>>,
  reader: MemberReader,
): readonly Candidate[] => {
  const byDefault = exports['default']
  const named = Object.entries(exports).filter(
    ([name]) => name !== 'default' && name !== '__esModule',
  )
  // The default export of CommonJS is the whole module, and that of an instance lends its fields to the module.
  const isInstance =
    typeof byDefault === 'object' && (byDefault?.constructor?.name ?? 'Object') !== 'Object'
  const isLent = ([name, value]: readonly [string, unknown]): boolean =>
    Reflect.get(Object(byDefault), name) === value
  const isWhole = !isInstance && typeof byDefault === 'object' && named.some(isLent)
  const entries = [
    ...named.filter((entry) => !isInstance || !isLent(entry)),
    ...(isWhole || named.some(([, value]) => value === byDefault)
      ? []
      : [['default', byDefault] as const]),
  ]
  const members = entries.map(([name, value]) => reader.exported(name, value))
  const candidates = entries.flatMap(([, value], index) => {
    const member = members[index] as Member
    if (member.kind === 'function')
      return member.isPublic ? { owners: [], called: member, siblings: members } : []
    if (member.name.endsWith('Error') || reader.isForeign(value)) return []
    const own = candidatesAmong(reader.membersOf(value), [
      { ...member, kind: 'value', parameters: [] },
    ])
    // An instance that the application has built is better than one that locksim builds.
    const hasInstance = entries.some(
      ([, other]) => (other as object | undefined)?.constructor === value,
    )
    if (member.kind === 'value' || !member.isPublic || hasInstance) return own
    return [
      ...candidatesAmong(reader.membersOf((value as { prototype: object }).prototype), [member]),
      ...own,
    ]
  })
  // The exports of a module are sorted by name, but its main function usually stands first.
  const placeOf = ({ called: { at } }: Candidate): number =>
    at?.file === undefined ? 0 : (at.node.start ?? 0)
  return candidates.toSorted((one, other) => placeOf(one) - placeOf(other))
}

const reaches = new WeakMap<Member, ReadonlySet<Node>>()

/** The code of a function, and of all that it uses among its siblings and in its file. */
export const reachOf = ({ called, siblings }: Candidate): ReadonlySet<Node> => {
  const known = reaches.get(called)
  if (known !== undefined) return known
  const file = called.at?.file
  const inFile = namedCodeIn(file === undefined ? undefined : parseFile(file))
  const reach = new Set(called.at === undefined ? [] : [called.at.node])
  for (const code of reach) {
    for (const node of nodesIn(code)) {
      const constant = node.type === 'Identifier' ? declarationOf(file, node.name)?.at : undefined
      if (constant !== undefined && valueIn(constant.node).type.endsWith('Literal'))
        reach.add(valueIn(constant.node))
      if (!('callee' in node)) continue
      const callee = node.callee
      const name = (
        dottedName(callee) ?? ('property' in callee ? `?.${dottedName(callee.property)}` : '')
      ).split('.')
      // `this.redis.set` is not the `set` of this class.
      if (name.length > 2 || /redis|client|conn|pool/i.test(name.at(-2) ?? '')) continue
      const sibling = siblings.find(
        (one) => one.name === name.at(-1) && one.kind === 'function' && one !== called,
      )
      // Without the type of the object, any method of that name may be meant.
      const named = inFile.flatMap(([one, other]) => (one === name.at(-1) ? other : []))
      for (const used of sibling?.at === undefined ? named : [sibling.at.node]) reach.add(used)
    }
  }
  reaches.set(called, reach)
  return reach
}

/** Whether one function calls the other, directly or not. */
export const encloses = (outer: Candidate, { called: { at } }: Candidate): boolean =>
  at !== undefined && at.node !== outer.called.at?.node && reachOf(outer).has(at.node)

const mentions = (candidate: Candidate, pattern: RegExp): boolean =>
  [...reachOf(candidate)].some((node) => wordsIn(node).some((word) => pattern.test(word)))

export const isAsync = ({ at }: Member): boolean =>
  at !== undefined && 'async' in at.node && at.node.async === true

export const isNamedLikeLock = ({ called }: Candidate): boolean => LOCK_NAME.test(called.name)

/** A release runs no work, so its callback is one in the style of Node. */
export const releaseCallsBack = ({ siblings }: Candidate): boolean =>
  siblings.some((one) => RELEASE_NAME.test(one.name) && workOf(one) !== undefined)

export const formOfCandidate = (candidate: Candidate): ModuleDraft['form'] => {
  const { owners, called } = candidate
  const keepsTrying =
    mentions(candidate, STARTS_LOOP) || /^(?:start|elect|campaign)/.test(called.name)
  const signals = keepsTrying ? leaderSignalsOf(candidate) : []
  const takesWork = [...owners, called].some((one) => workOf(one) !== undefined)
  const isElection = /lead|elect|master/i.test(
    labelOf(candidate) + signals.flatMap(({ names }) => names).join(),
  )
  if (signals.length > 0 && isElection && (!takesWork || signals[0]?.by === 'callbacks'))
    return 'leader'
  return takesWork ? 'wrapper' : 'pair'
}

/** 2 if it is named like a lock, 1 if it has the statements of one or may return one, and 0 otherwise. */
export const likelihoodOf = (candidate: Candidate): number => {
  const { name } = candidate.called
  if (OTHER_NAME.test(name) || (RELEASE_NAME.test(name) && !/acquire|^with/i.test(name))) return 0
  const hasStatements = mentions(candidate, TAKES_LOCK) || mentions(candidate, /^(?:try)?acquire/i)
  const form = formOfCandidate(candidate)
  if (NAMES_VALUE.test(name) && form === 'pair' && !mentions(candidate, TAKES_LOCK))
    return Number(hasStatements || (isNamedLikeLock(candidate) && isAsync(candidate.called)))
  if (isNamedLikeLock(candidate) || form === 'leader' || (hasStatements && form === 'wrapper'))
    return 2
  return Number(
    hasStatements || form === 'wrapper' || /^(?:default|create.*|getInstance|)$/.test(name),
  )
}

/** A function that only builds a key is named like a lock, too, but it waits for nothing. */
export const isSurelyLock = (one: Candidate): boolean =>
  likelihoodOf(one) === 2 &&
  (isAsync(one.called) || formOfCandidate(one) !== 'pair' || mentions(one, TAKES_LOCK))

const FORMS: readonly ModuleDraft['form'][] = ['leader', 'wrapper', 'pair']

/** A function comes before those that it calls, and one that runs the work before one that only acquires. */
export const inTrialOrder = (candidates: readonly Candidate[]): readonly Candidate[] => {
  const ranked = candidates.map((candidate) => ({
    candidate,
    likelihood: likelihoodOf(candidate),
    form: FORMS.indexOf(formOfCandidate(candidate)),
    isSecond: Number(SECOND_CHOICE.test(labelOf(candidate))),
  }))
  const sorted = ranked.toSorted(
    (one, other) =>
      Math.sign(other.likelihood) - Math.sign(one.likelihood) ||
      one.isSecond - other.isSecond ||
      other.likelihood - one.likelihood ||
      one.form - other.form,
  )
  const ordered = new Set<Candidate>()
  const visited = new Set<Candidate>()
  const add = (inner: (typeof ranked)[number]): void => {
    if (visited.has(inner.candidate)) return
    visited.add(inner.candidate)
    for (const outer of inner.likelihood > 0 ? sorted : []) {
      const isPeer =
        outer.likelihood > 0 && outer.form <= inner.form && outer.isSecond <= inner.isSecond
      if (isPeer && encloses(outer.candidate, inner.candidate)) add(outer)
    }
    ordered.add(inner.candidate)
  }
  sorted.forEach(add)
  return [...ordered]
}
