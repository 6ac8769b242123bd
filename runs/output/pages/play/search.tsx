/** Searches for a counterexample, with progress, and shows the smallest plan that was found. */

import { useEffect, useRef, useState } from 'preact/hooks'
import type { PlanInput } from '../../../engine/plan/plan.ts'
import { pageSentence } from '../words.ts'
import type { FindProgress, Found } from './protocol.ts'
import { messageOf } from './simulator.ts'
import type { Simulator } from './simulator.ts'

/** A search that is running, or has ended. */
interface State {
  readonly progress?: FindProgress
  readonly found?: Found
  readonly problem?: string
}

/** A search with the functions to begin and to stop it. */
export interface Search extends State {
  begin(plan: PlanInput, from?: number): void
  stop(): void
  /** Forgets the result. */
  clear(): void
}

/** The search of the page. `ended` gets each result. */
export const useSearch = (simulator: Simulator, ended: (found: Found) => void): Search => {
  const [state, setState] = useState<State>({})
  const running = useRef<AbortController | undefined>(undefined)
  useEffect(() => () => running.current?.abort(), [])
  return {
    ...state,
    begin(plan, from = 0) {
      const controller = new AbortController()
      running.current?.abort()
      running.current = controller
      const isCurrent = (): boolean => running.current === controller
      setState({ progress: { runs: from, of: from } })
      simulator
        .find(
          { plan, from },
          (progress) => isCurrent() && setState({ progress }),
          controller.signal,
        )
        .then(
          (found) => {
            if (!isCurrent()) return
            setState({ found })
            ended(found)
          },
          (error: unknown) => {
            if (isCurrent()) setState({ problem: messageOf(error) })
          },
        )
    },
    stop() {
      running.current?.abort()
      running.current = undefined
      setState({})
    },
    clear: () => setState(({ progress }) => (progress === undefined ? {} : { progress })),
  }
}

const count = (many: number): string => many.toLocaleString('en')

const ResultText = ({ found }: { readonly found: Found }) => {
  const { runs, counterexample, error } = found
  if (counterexample !== undefined) {
    return (
      <>
        Found after {count(runs)} {runs === 1 ? 'run' : 'runs'}, and reduced to a small plan that
        violates {counterexample.guarantee}.
      </>
    )
  }
  return (
    <>
      No violation in {count(runs)} runs. That is evidence, not proof.
      {error !== undefined && ` In some runs the code of the lock failed: ${error}`}
    </>
  )
}

/** How the search is going. */
export const SearchStatus = ({
  search,
  onMore,
}: {
  readonly search: Search
  readonly onMore: (from: number) => void
}) => {
  const { progress, found, problem } = search
  const isFailure = found !== undefined && found.counterexample === undefined
  return (
    <div class="search" role="status">
      {progress !== undefined && (
        <p>
          <progress
            aria-label="Search"
            value={progress.tries === undefined ? progress.runs : undefined}
            max={Math.max(1, progress.of)}
          />{' '}
          {progress.tries === undefined
            ? `${count(progress.runs)} runs without a violation`
            : `Found in run ${count(progress.runs)}. Reducing the plan: ${count(progress.tries)} tried`}{' '}
          <button type="button" onClick={search.stop}>
            Cancel
          </button>
        </p>
      )}
      {found !== undefined && (
        <p>
          <ResultText found={found} />{' '}
          {isFailure && (
            <button type="button" onClick={() => onMore(found.runs)}>
              Search more runs
            </button>
          )}
        </p>
      )}
      {problem !== undefined && <p>{pageSentence(problem)}</p>}
    </div>
  )
}
