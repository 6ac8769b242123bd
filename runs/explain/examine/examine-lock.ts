/** The fixed runs of a lock, a scheduler or a queue. Browsers load them without those of operations. */

import type { AnyAlgorithm } from '#algorithms'
import { isRealCode } from '#algorithms'
import { given } from '../../engine/plan/defaults.ts'
import { currentHost } from '../../engine/plan/host.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { withRecall } from '../../engine/runner/recall.ts'
import { lockSetupWith } from '../../engine/run/resolve-plan.ts'
import { remembered } from '../../engine/runner/shortcuts.ts'
import { workloadOf } from '../../engine/workloads/index.ts'
import { measureNature } from '../../plans/systematic/lock-nature.ts'
import { findPlace } from './lock-place.ts'
import { measureProfile } from '../../plans/systematic/measure-profile.ts'
import { lockRoots } from '../../plans/systematic/roots/lock-roots.ts'
import { queueSearch } from '../../plans/systematic/roots/queue-search.ts'
import type { WorkloadSearch } from '../../plans/systematic/roots/root.ts'
import { schedulerSearch } from '../../plans/systematic/roots/scheduler-search.ts'
import { timelineRuns } from '../../plans/systematic/roots/timelines.ts'
import { declaredTimes, planScene } from '../../plans/systematic/scene.ts'
import type { Scene } from '../../plans/systematic/scene.ts'
import { SearchTree } from '../../plans/systematic/search/tree.ts'
import { NOT_EXAMINED } from './examined.ts'
import type { Examined, ExamineOptions } from './examined.ts'
import { DEEPER_RUNS, Examiner } from './examiner.ts'

const searchLock = (lock: AnyAlgorithm, options: ExamineOptions): Examined => {
  const { parameters = {}, due = lock.due } = options
  const examiner = new Examiner(lock, options)
  const [setup, nature] = [lockSetupWith(lock, parameters), measureNature(lock, parameters)]
  const { search: kind } = workloadOf(lock, options)
  const planOf = (scene: Scene): Plan => planScene(lock, scene, options)
  const measured =
    kind === 'lock'
      ? examiner.attempt(() =>
          measureProfile((scene) => examiner.measure(planOf(scene)), setup, nature),
        )
      : undefined
  const chooseSearch = (): WorkloadSearch => {
    if (kind === 'queue') return queueSearch(setup, nature, options)
    if (kind === 'scheduler' && due) return schedulerSearch(setup, nature, due, options)
    const searched = { setup, nature, times: measured?.times ?? declaredTimes(setup, nature, 0, 0) }
    // A lock that no client gets, or whose work never ends, has no sites.
    return { ...searched, planOf, roots: measured ? [...lockRoots(searched, measured.voters)] : [] }
  }
  new SearchTree(chooseSearch(), examiner).plant(timelineRuns(lock, options))
  const examined = examiner.search(DEEPER_RUNS[isRealCode(lock) ? 'realCode' : 'model'])
  const profile = measured && { ...measured.profile, endsProcess: examiner.endsProcess }
  return {
    ...examined,
    ...given({ profile, place: examiner.attempt(() => findPlace(lock, parameters)) }),
  }
}

/** Makes a search with the guards that code from users needs. A commit protocol has none. */
export const examineWith =
  <One extends AnyAlgorithm>(search: (algorithm: One, options: ExamineOptions) => Examined) =>
  (algorithm: One, options: ExamineOptions): Examined =>
    workloadOf(algorithm, options).search === undefined
      ? NOT_EXAMINED
      : remembered(algorithm, ['search', options], () =>
          currentHost().guarded(() => withRecall(algorithm, () => search(algorithm, options))),
        )

export const examineLock = examineWith(searchLock)
