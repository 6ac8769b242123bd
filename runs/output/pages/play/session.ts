/** The plan that is being changed, its runs, and what can be undone. */

import { useMemo, useRef, useState } from 'preact/hooks'
import type { PlanInput } from '../../../engine/plan/plan.ts'
import type { Address } from './play-address.ts'
import { newestOnly } from './newest.ts'
import { recorded, redone, undone } from './past.ts'
import type { Past } from './past.ts'
import type { Played, PlayedRun } from './protocol.ts'
import { messageOf } from './simulator.ts'
import type { Simulator } from './simulator.ts'

/** A plan, and the short address that gives it, unless it was changed. */
export interface Entry {
  readonly plan: PlanInput
  readonly origin?: Address | undefined
}

/** How the address changes: a new entry for the Back button, the same one, or not at all. */
export type Writing = 'push' | 'replace' | 'keep'

/** What the page shows. */
interface Shown {
  readonly run: PlayedRun
  readonly entry: Entry
}

/** The functions that change it. */
export interface Session {
  readonly shown: Shown | undefined
  readonly canUndo: boolean
  readonly canRedo: boolean
  /** Runs something else. Resolves to the reason if that fails; then everything stays as it was. */
  open(played: Played, origin: Address | undefined, writing: Writing): Promise<string | undefined>
  /** Changes the plan. A draft is only shown; the next change begins with the plan before it. */
  edit(change: (plan: PlanInput) => PlanInput, isDraft?: boolean): void
  undo(): void
  redo(): void
}

interface Job {
  readonly played: Played
  readonly isDraft: boolean
  readonly done: (run: PlayedRun) => void
  readonly failed: (why: string) => void
}

/** A session. `settled` is called with each plan that is no draft, `refused` with the reason why a change cannot be run. */
export const useSession = (
  simulator: Simulator,
  settled: (entry: Entry, writing: Writing) => void,
  refused: (why: string) => void,
): Session => {
  const [shown, setShown] = useState<Shown | undefined>()
  const past = useRef<Past<Entry> | undefined>(undefined)
  const isOpening = useRef(false)
  const isDraftShown = useRef(false)

  const simulate = useMemo(
    () =>
      newestOnly<Job>(async ({ played, isDraft, done, failed }) => {
        try {
          done(await simulator.simulate(isDraft ? { ...played, isDraft } : played))
        } catch (error) {
          failed(messageOf(error))
        }
      }),
    [simulator],
  )

  const show = (run: PlayedRun, entry: Entry, isDraft: boolean): void => {
    isDraftShown.current = isDraft
    setShown({ run, entry })
  }
  /** Runs the plan that was reached by a change or by undoing one. */
  const follow = (next: Past<Entry>): void => {
    const before = past.current
    past.current = next
    const entry = next.present
    simulate({
      played: { plan: entry.plan },
      isDraft: false,
      done(run) {
        show(run, entry, false)
        settled({ ...entry, plan: run.picture.plan }, 'replace')
      },
      failed(why) {
        past.current = before
        refused(why)
      },
    })
  }
  return {
    shown,
    canUndo: (past.current?.before.length ?? 0) > 0,
    canRedo: (past.current?.after.length ?? 0) > 0,
    open: (played, origin, writing) =>
      new Promise((resolve) => {
        isOpening.current = true
        simulate({
          played,
          isDraft: false,
          done(run) {
            isOpening.current = false
            const entry = { plan: run.picture.plan, origin }
            past.current = past.current
              ? recorded(past.current, entry)
              : { before: [], present: entry, after: [] }
            show(run, entry, false)
            settled(entry, writing)
            resolve(undefined)
          },
          failed(why) {
            isOpening.current = false
            resolve(why)
          },
        })
      }),
    edit(change, isDraft = false) {
      const { current } = past
      if (current === undefined || isOpening.current) return
      const { present } = current
      const plan = change(present.plan)
      if (plan === present.plan && !isDraftShown.current) return
      if (!isDraft) {
        follow(plan === present.plan ? current : recorded(current, { plan }))
        return
      }
      const entry = { plan }
      simulate({
        played: entry,
        isDraft,
        done: (run) => show(run, entry, true),
        failed: () => undefined,
      })
    },
    undo: () => past.current && past.current.before.length > 0 && follow(undone(past.current)),
    redo: () => past.current && past.current.after.length > 0 && follow(redone(past.current)),
  }
}
