/** The last line of a report: what was violated, or how reliable it is that nothing was. */

import { listOf } from '#sim'
import { EXIT } from '../../engine/run/outcome.ts'
import type { ExitCode, WeighedVerdicts } from '../../engine/run/outcome.ts'
import { namedHarm } from '../../explain/story/harm-words.ts'
import { signOfOutcome, statement } from '../verdict-signs.ts'
import { pageOf } from './style.ts'
import type { Style } from './style.ts'

/** The input for a conclusion. */
export interface ConclusionInput {
  readonly name: string
  readonly outcome: WeighedVerdicts & { readonly exitCode: ExitCode }
  /** Whether it is about many runs. */
  readonly many?: boolean
  /** The limits that were found and are accepted. */
  readonly accepted?: readonly string[]
  /** The only guarantee that was checked. */
  readonly guarantee?: string | undefined
}

const undocumentedText = ({ name, outcome: { undocumented } }: ConclusionInput): string => {
  const guarantees = listOf(undocumented.map(({ guarantee }) => namedHarm(guarantee)))
  const [was, that] = undocumented.length === 1 ? ['was', 'that guarantee'] : ['were', 'them']
  return `${guarantees} ${was} violated, but ${name} does not claim ${that}`
}

/** The conclusion in words. */
export const conclusionText = (input: ConclusionInput): string => {
  const { name, outcome, many = false, guarantee, accepted = [] } = input
  const { exitCode, broken, undocumented, whyInconclusive } = outcome
  const runs = many ? 'these runs' : 'this run'
  const others = undocumented.length === 0 ? undefined : undocumentedText(input)
  switch (exitCode) {
    case EXIT.broken:
      return `${name} violated ${broken.map((one) => one.guarantee).join(', ')}`
    case EXIT.held:
      if (accepted.length > 0)
        return `no defect found; accepted limitations: ${accepted.join(', ')}`
      return others ?? `${guarantee ?? ''} held in ${runs} (evidence, not proof)`.trimStart()
    case EXIT.inconclusive: {
      const little = `${runs} ${many ? 'are' : 'is'} inconclusive: ${whyInconclusive.join('; ')}`
      return others === undefined
        ? `no violation, but ${little}`
        : `${others}; apart from that, ${little}`
    }
    case EXIT.input:
    case EXIT.bug:
      return `the code of ${name} failed, so that ${runs} ${many ? 'say' : 'says'} little about its guarantees`
  }
}

/** The conclusion with its sign. */
export const conclusion = (input: ConclusionInput, style: Style): string =>
  pageOf(statement(signOfOutcome(input.outcome), conclusionText(input), style))
