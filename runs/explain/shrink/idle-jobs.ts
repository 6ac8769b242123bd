/** Removes the jobs of a fixed run that its failure does not need. Each move has brought some. */

import type { Plan } from '../../engine/plan/plan.ts'
import type { Fails } from './shrink-plan.ts'
import { withScripts } from './starts.ts'

/** Clients keep their names and times, so that the faults still hit. */
export const withoutIdleJobs = (plan: Plan, fails: Fails): Plan => {
  let least = plan
  for (let client = plan.clients - 1; client >= 0; client--) {
    for (let jobs = least.workload.scripts?.[client] ?? []; jobs.length > 0;) {
      jobs = jobs.slice(0, -1)
      const all = least.workload.scripts?.with(client, jobs) ?? []
      const scripts = all.slice(
        0,
        Math.max(
          0,
          all.findLastIndex(({ length }) => length > 0),
        ) + 1,
      )
      const weaker = { ...withScripts(least, scripts), clients: scripts.length }
      if (!fails(weaker)) break
      least = weaker
    }
  }
  return least
}
