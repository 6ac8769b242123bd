/** The report of `diff` on the differences that a test reads. Confirming each further one takes hundreds of runs. */

import { inject } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import { askDiff } from '../../../bin/options/ask-diff.ts'
import { command } from '../../../bin/commands/diff.ts'
import { printDiff } from '../../../bin/results/print-diff.ts'
import { compareHere, mayBeWorse } from '../../../runs/commands/diff/diff-here.ts'
import type { SuspectGroup } from '../../../runs/commands/diff/diff-suspects.ts'
import type { EndingName } from '../../../runs/engine/endings/endings.ts'
import { loadAlgorithms } from '../../../runs/user-code/load/load-locks.ts'
import { openVersions } from '../../../runs/user-code/load/versions.ts'
import { unwrapped } from '../../answers/answer-of.ts'
import { onAPage } from './on-a-page.ts'
import { typedFor } from './typed-line.ts'

/** Confirms what the systematic runs show, what could fail the comparison, and the endings in `read`. A search confirms everything, and makes the deeper runs. */
export const diffOn = async (
  references: readonly string[],
  flags: string,
  read: readonly EndingName[] = [],
) => {
  const [[old = '', now = ''], options] = typedFor(command, [...references, ...flags.split(' ')])
  const [before, after] = (await loadAlgorithms(references)) as [AnyAlgorithm, AnyAlgorithm]
  const request = askDiff({ before, after }, options)
  const { groups, explain, resultWith } = compareHere(
    { before, after },
    { effort: Number(inject('isSearch')), ...request },
  )
  const isWanted = (group: SuspectGroup): boolean =>
    inject('isSearch') ||
    group.fixed !== undefined ||
    mayBeWorse(group) ||
    read.some((name) => name === group.ending)
  const result = resultWith(groups.filter(isWanted).flatMap((group) => explain(group) ?? []))
  const [typed, opened] = [{ before: old, after: now }, openVersions(old, now)]
  const { code, out } = await onAPage((io) =>
    printDiff({ typed, opened, request, result, isUnchanged: false }, options, io),
  ).finally(() => opened.close())
  return { code, out, text: unwrapped(out) }
}
