/** The choice of a lock, of what happens to it, and of a seed. */

import { firstScenario } from '../../../commands/play/first-scenario.ts'
import type { PlayRequest } from '../../../commands/play/play-run.ts'
import type { LocksAnswer, PlayedRun } from './protocol.ts'
import type { Entry } from './session.ts'

const CUSTOM = 'custom'

/** What happens in a run, as the value of an option: `scenario gc-pause`, `under pause`. */
const situationOf = ({ plan, origin }: Entry): string => {
  const request = origin?.played && 'request' in origin.played ? origin.played.request : undefined
  if (request?.under !== undefined) return `under ${request.under}`
  return plan.scenario === undefined ? CUSTOM : `scenario ${plan.scenario}`
}

const KINDS = [
  { kind: 'lock', label: 'Locks' },
  { kind: 'protocol', label: 'Commit protocols' },
] as const

/** The choice. Before the locks are known, only the present one can be seen. */
export const RunChoice = ({
  locks,
  run,
  entry,
  onRequest,
  onSeed,
}: {
  readonly locks: LocksAnswer
  readonly run: PlayedRun
  readonly entry: Entry
  readonly onRequest: (request: PlayRequest) => void
  readonly onSeed: (seed: number) => void
}) => {
  const { plan } = entry
  const lock = locks.find(({ name }) => name === plan.algorithm)
  const situation = situationOf(entry)
  const seed = plan.seed ?? 0
  const chooseLock = (name: string): void => {
    const next = locks.find((one) => one.name === name)
    const [word, value] = situation.split(' ')
    const isKept =
      next !== undefined &&
      value !== undefined &&
      next[word === 'under' ? 'classes' : 'scenarios'].some((one) => one.name === value)
    const scenario = next && firstScenario(next)
    onRequest({
      lock: name,
      ...(isKept ? { [word as string]: value } : scenario === undefined ? {} : { scenario }),
      seed,
    })
  }
  const chooseSituation = (chosen: string): void => {
    const [word = '', value] = chosen.split(' ')
    onRequest({ lock: plan.algorithm, [word]: value, seed })
  }
  const chooseSeed = (next: number): void => {
    if (!Number.isSafeInteger(next) || next < 0) return
    if (situation.startsWith('under ')) {
      onRequest({ lock: plan.algorithm, under: situation.slice(6), seed: next })
    } else onSeed(next)
  }
  const isKnown =
    lock !== undefined &&
    [
      ...lock.scenarios.map(({ name }) => `scenario ${name}`),
      ...lock.classes.map(({ name }) => `under ${name}`),
    ].includes(situation)
  return (
    <div class="choice" role="group" aria-label="Run">
      <label>
        Lock{' '}
        <select
          value={plan.algorithm}
          title={lock?.summary}
          onChange={(event) => chooseLock(event.currentTarget.value)}
        >
          {lock === undefined && (
            <option value={plan.algorithm}>{run.picture.setup.lock.name}</option>
          )}
          {KINDS.map(({ kind, label }) => {
            const group = locks.filter((one) => one.kind === kind)
            return (
              group.length > 0 && (
                <optgroup key={kind} label={label}>
                  {group.map(({ name, summary }) => (
                    <option key={name} value={name} title={summary}>
                      {name}
                    </option>
                  ))}
                </optgroup>
              )
            )
          })}
        </select>
      </label>
      <label>
        Scenario{' '}
        <select value={situation} onChange={(event) => chooseSituation(event.currentTarget.value)}>
          {!isKnown && <option value={situation}>{plan.scenario ?? 'custom'}</option>}
          {lock !== undefined && (
            <>
              <optgroup label="Scenarios">
                {lock.scenarios.map(({ name, summary }) => (
                  <option key={name} value={`scenario ${name}`} title={summary}>
                    {name}
                  </option>
                ))}
              </optgroup>
              <optgroup label="Random faults">
                {lock.classes.map(({ name, summary }) => (
                  <option key={name} value={`under ${name}`} title={summary}>
                    {name}
                  </option>
                ))}
              </optgroup>
            </>
          )}
        </select>
      </label>
      <label>
        Seed{' '}
        <input
          type="number"
          min={0}
          value={seed}
          onChange={(event) => chooseSeed(event.currentTarget.valueAsNumber)}
        />
      </label>
    </div>
  )
}
