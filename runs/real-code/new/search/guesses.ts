/** Says in sentences what a module calls, with what, and what it leaves out. */

import { storeOf } from '../draft/client-argument.ts'
import { labelOf } from '../draft/draft.ts'
import type { Candidate, ModuleDraft, Slot } from '../draft/draft.ts'
import { inLanguage } from '../text.ts'
import { encloses, isSurelyLock, likelihoodOf } from './candidates.ts'
import type { LockSearch } from './choose-lock.ts'
import { usesTransaction } from './workbench.ts'
import type { WrittenDraft } from './workbench.ts'

const UNITS: Readonly<Record<number, string>> = {
  1: 'ms',
  1_000: 'seconds',
  60_000: 'minutes',
  3_600_000: 'hours',
}
const NAMES_MAX = 12

const slotText = ({ name, role, value, unitMs = 1, isByName }: Slot): string => {
  if (role === 'gap')
    return `\`${name}\` is left to you: a key must match the row, an owner must be new.`
  if (isByName === true) return `\`${name}\` is taken for the ${role}; no run has shown that.`
  if (role === 'key')
    return `The argument \`${name}\` names the lock, so all clients pass the same name.`
  if (role === 'owner') return `\`${name}\` is the owner, so each call gets a new random id.`
  if (role === 'lease') return `\`${name}\` is the lease, in ${UNITS[unitMs]}; ${value} is made up.`
  return `\`${name}\` is ${JSON.stringify(value)}, which is made up.`
}

/** A sentence with a list; none for an empty list. */
export const listing = (title: string, names: Iterable<string>): readonly string[] => {
  const all = [...new Set(names)]
  const more = all.length > NAMES_MAX ? ` and ${all.length - NAMES_MAX} more` : ''
  return all.length === 0 ? [] : [`${title}: ${all.slice(0, NAMES_MAX).join(', ')}${more}.`]
}

const workText = (draft: ModuleDraft, { built }: WrittenDraft): readonly string[] => {
  if (usesTransaction(draft))
    return [
      'The work writes only through the transaction or connection of the lock (worksInTransaction).',
    ]
  return storeOf(built.target) === 'sql'
    ? ['The work does not use the transaction or connection of the lock.']
    : []
}

/** The public functions that the module neither calls nor reaches, the likely locks first. */
const untestedIn = (
  { candidate, release }: ModuleDraft,
  { text }: WrittenDraft,
  seen: readonly Candidate[],
): readonly Candidate[] => {
  const ofRelease = typeof release === 'object' ? [{ ...candidate, called: release.member }] : []
  const isUsed = (one: Candidate): boolean =>
    candidate.owners.some(({ at }) => at !== undefined && at === one.called.at) ||
    (one.siblings === candidate.siblings &&
      one.called.name !== 'release' &&
      text.includes(`.${one.called.name}()`)) ||
    [candidate, ...ofRelease].some((used) => used.called === one.called || encloses(used, one))
  return seen
    .filter((one) => !isUsed(one))
    .toSorted((one, other) => likelihoodOf(other) - likelihoodOf(one))
}

export const guessesFor = (
  draft: ModuleDraft,
  written: WrittenDraft,
  search: LockSearch,
  serverErrors: readonly string[],
): readonly string[] => {
  const { built, calls, around } = written
  const { candidate, refusal, release, form, key } = draft
  const untested = untestedIn(draft, written, search.seen)
  const nameOf = (one: Candidate): string =>
    one.siblings === candidate.siblings ? one.called.name : labelOf(one)
  const other = untested.find(
    (one) => isSurelyLock(one) && !/^get(?!\w*Lock$)/.test(one.called.name),
  )
  const isTested = form === 'pair' && release !== undefined && draft.gaps === undefined
  return [
    `The module tests ${labelOf(candidate)}, called as ${calls.call}.`,
    ...search
      .failedBefore(draft)
      .map(
        (outer) =>
          `${labelOf(outer.draft.candidate)} was tried first, but did not run as a lock, so a defect there is not found.`,
      ),
    ...(isTested
      ? [
          refusal === undefined
            ? 'Whenever it returns, the lock is acquired.'
            : `The lock is not acquired if \`${refusal}\`.`,
        ]
      : []),
    ...(calls.releasing === undefined ? [] : [`It is released by ${calls.releasing}.`]),
    ...(release === 'none' && form !== 'wrapper' && !usesTransaction(draft) && !draft.handle
      ? ['No function released it, so it stays until it expires.']
      : []),
    ...(key === undefined ? [] : [`Of all that it takes, ${key} is the lock.`]),
    ...built.slots.map((slot) =>
      built.sources.has(slot.id) ? `${built.sources.get(slot.id)}.` : slotText(slot),
    ),
    ...built.guesses,
    ...listing('Left to their defaults', built.omitted),
    ...listing('Stubs that do nothing', built.stubbed),
    ...workText(draft, written),
    ...around.guesses,
    ...listing('The lock goes on after these errors of its server', serverErrors),
    ...listing('Not tested', untested.map(nameOf)),
    ...(other === undefined
      ? []
      : [`To test another one, name it after the file, as in #${nameOf(other)}.`]),
  ].map((sentence) => inLanguage(sentence, false))
}
