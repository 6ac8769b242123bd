/** The observed behaviour of a lock in one run, in a form that is the same for a package and its model. */

import type { AnyLock } from '#algorithms'
import type { VerdictName } from '#checkers'
import type { FactEvent, TraceEvent } from '#sim'
import type { Plan } from '../../../runs/engine/plan/plan.ts'
import { run } from '../../../runs/engine/runner/runner.ts'

/** The compared results. */
export interface Observed {
  readonly verdicts: Readonly<Record<string, VerdictName>>
  readonly grants: number
}

/** The purpose of a script of a package. */
const purposeOf = (text: string): string => {
  if (text.includes('"exists"')) return 'take'
  return /["']del["']/.test(text) ? 'give back' : 'extend'
}

type Body = Readonly<Record<string, unknown>>

/** The purpose of a request. Scripts are sent with their text the first time, which is enough to recognise them. */
const commandOf = ({ op, pxMs, script, text, args }: Body): string | undefined => {
  if (op === 'set') return `take for ${String(pxMs)} ms`
  if (op !== 'eval') return undefined
  const purpose =
    script === 'compare-and-delete'
      ? 'give back'
      : script === 'compare-and-expire'
        ? 'extend'
        : purposeOf(String(text))
  const [, ttlMs] = args as readonly string[]
  return ttlMs === undefined ? purpose : `${purpose} for ${ttlMs} ms`
}

/** The requests of the clients to each server, in order, e.g. `redis-1: take for 10000 ms`. */
export const commandsOf = (plan: Plan, algorithm: AnyLock): readonly string[] => {
  const commands: string[] = []
  const record = (event: TraceEvent): void => {
    if (event.kind !== 'request-sent') return
    const command = commandOf(event.body as Body)
    if (command !== undefined) commands.push(`${event.to}: ${command}`)
  }
  run(plan, { algorithm, record })
  return commands
}

/** Runs a plan and returns its results. */
export const observe = (plan: Plan, algorithm: AnyLock): Observed => {
  let grants = 0
  const fact = ({ kind }: FactEvent): void => {
    if (kind === 'granted') grants++
  }
  const { verdicts } = run(plan, { algorithm, fact })
  return {
    verdicts: Object.fromEntries(verdicts.map(({ guarantee, verdict }) => [guarantee, verdict])),
    grants,
  }
}
