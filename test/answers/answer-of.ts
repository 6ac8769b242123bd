/** For tests: the answer of `fuzz` on a lock of the table. */

import { resolve } from 'node:path'
import type { AnyAlgorithm } from '#algorithms'
import { prepareReport } from '../../bin/results/fuzz-input.ts'
import { isAnswered } from '../../runs/explain/answer/answer.ts'
import { answered } from '../../runs/commands/fuzz/fuzz-outcome.ts'
import { isDefect } from '../../runs/engine/endings/endings.ts'
import { fuzzHere } from '../../runs/commands/fuzz/fuzz-campaign.ts'
import type { FuzzRequest, FuzzResult } from '../../runs/commands/fuzz/fuzz-request.ts'
import { fuzzBrief } from '../../runs/output/text/fuzz-brief.ts'
import { plainStyle } from '../../runs/output/text/style.ts'
import { loadAlgorithms } from '../../runs/user-code/load/load-locks.ts'

/** The name of a built-in lock, or the path of a module in `locks/`. */
export const referenceIn = (lock: string): string =>
  /\.(?:mjs|ts)\b/.test(lock) ? resolve(import.meta.dirname, 'locks', lock) : lock

/** Loads a lock of the table. */
export const lockNamed = async (lock: string): Promise<AnyAlgorithm> =>
  (await loadAlgorithms([referenceIn(lock)]))[0] as AnyAlgorithm

/** The defects and limits in the result of a campaign, and its screen. */
export const answerIn = (result: FuzzResult) => {
  const { algorithm } = result
  const named = result.found.filter(isAnswered)
  const screen = fuzzBrief(
    {
      ...prepareReport(answered(result), { seed: result.seed, runs: result.runs }),
      reference: algorithm.name,
      docs: 'docs/',
    },
    plainStyle,
  )
  return {
    result,
    screen,
    defects: named.filter(({ ending }) => isDefect(ending.name)),
    limits: named.filter(({ ending }) => !isDefect(ending.name)),
  }
}

export type Answer = ReturnType<typeof answerIn>

/** A way to get the answer of a campaign. Its seed is that of `fuzz`, unless the request has one. */
export type AnswerOf = (
  algorithm: AnyAlgorithm,
  request: Omit<FuzzRequest, 'seed'> & { seed?: number },
) => Answer

/** Runs the whole campaign. */
export const wholeAnswerOf: AnswerOf = (algorithm, request) =>
  answerIn(fuzzHere(algorithm, { seed: 0, ...request }))

/** The names of these defects or limits. */
export const namesOf = (some: Answer['limits']): readonly string[] =>
  some.map(({ ending }) => ending.name)

/** A text in one line. */
export const unwrapped = (text: string): string => text.replaceAll(/\s+/g, ' ')
