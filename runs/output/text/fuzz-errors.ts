/** Errors in the lock's own code during a campaign, with the commands that repeat them. */

import { countOf, numeral } from '#checkers'
import type { AnsweredCampaign } from '../../commands/fuzz/fuzz-outcome.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { sparsePlan } from '../../engine/plan/sparse.ts'
import { statement } from '../verdict-signs.ts'
import { indented } from './style.ts'
import type { Style } from './style.ts'
import type { FuzzReportInput } from './fuzz-report-input.ts'

const planLine = (reference: string, plan: Plan): string =>
  commandLine(['run', reference, '--plan', JSON.stringify(sparsePlan(plan))])

/** That the code of the lock ended its own process: no guarantee covers it, but the job is gone. */
export const endedText = (
  result: AnsweredCampaign,
  { isBrief = false } = {},
): string | undefined => {
  const { first, runs } = result.processEnded
  const message = first?.message ?? result.examination.profile?.endsProcess
  if (typeof message !== 'string') return undefined
  const reason = first?.reason ?? message
  const where =
    first === undefined
      ? 'a systematic run'
      : `${numeral(runs)} of ${countOf(result.runs, 'random run')}`
  // Several clients report a broken connection with the same error.
  const hints =
    result.algorithm.realCode?.notes.errorHints?.filter(([error]) => error.test(reason)) ?? []
  // The class of an error says enough, unless it is a plain `Error`.
  const why = isBrief ? reason.replace(/^(\w+Error): .*/s, '$1') : message
  return `its own code ended a process in ${where}: ${why}${hints.map(([, hint]) => ` (${hint})`).join('')}`
}

/** The command that repeats the first such run, if there is one. */
export const endedCommands = (
  { reference, endedPlan }: FuzzReportInput,
  lead = '    ',
): readonly string[] =>
  endedPlan === undefined ? [] : [`${lead}${planLine(reference, endedPlan)}`]

/** That note on one screen: its reason, also with its run, or also with its command. */
export const endedLines = (
  input: FuzzReportInput,
  style: Style,
  shown: 'reason' | 'run' | 'command',
): readonly string[] => {
  // Its counterexample says more.
  if (input.result.answer.findings.some(({ ending }) => ending?.way === 'uncaught')) return []
  const text = endedText(input.result, { isBrief: shown === 'reason' })
  if (text === undefined) return []
  return [...statement('failed', text, style), ...(shown === 'command' ? endedCommands(input) : [])]
}

/** Errors in the lock's own code, each with the plan that repeats it. */
export const troublesOf = ({
  result,
  failedPlan,
  stuckPlan,
}: FuzzReportInput): readonly { readonly text: string; readonly plan: Plan | undefined }[] => {
  const { algorithm, mishaps, mishapCount, neverReleased, nondeterminism, runs } = result
  const often = (count: number, { run, seed }: { readonly run: number; readonly seed: number }) =>
    `in ${numeral(count)} of ${countOf(runs, 'run')}, first in run ${numeral(run)} (seed ${seed})`
  const [failed] = mishaps
  const stuck = neverReleased.first
  return [
    ...nondeterminism.map((text) => ({ text, plan: undefined })),
    ...(failed === undefined
      ? []
      : [
          {
            text: `the code of ${algorithm.name} failed ${often(mishapCount, failed)}: ${failed.message}`,
            plan: failedPlan,
          },
        ]),
    ...(stuck === undefined
      ? []
      : [
          {
            text: `a release never returned ${often(neverReleased.runs, stuck)}: ${stuck.message}`,
            plan: stuckPlan,
          },
        ]),
  ]
}

/** Those errors as lines of the full report. */
export const failureTexts = (input: FuzzReportInput, style: Style): string[] =>
  troublesOf(input).flatMap(({ text, plan }) => [
    '',
    ...indented(0, text, style, style.paint.bad),
    ...(plan === undefined ? [] : [`    ${planLine(input.reference, plan)}`]),
  ])
