/** All names that locksim knows, as one JSON value: the output of `list --json`. */

import { algorithms } from '#algorithms'
import { checkers } from '#checkers'
import { faults } from '#sim'
import { allFaultClasses } from '../../plans/random/classes/index.ts'
import { MOODS } from '../../engine/plan/old-names.ts'
import { scenarios } from '../../plans/scenarios/index.ts'
import { sequences } from '../../plans/published/index.ts'
import { workloadOf } from '../../engine/workloads/index.ts'

/** All names that locksim knows. */
export const catalogue = () => ({
  /**
   * The locks and commit protocols. They also have their `claims`, `needs` (numbers of servers) and
   * `parameters`, each with a `type`: `duration` (ms), `count`, `flag` or `choice`.
   */
  algorithms: algorithms.map((algorithm) => {
    const { name, summary, sources, steps, useWhen, claims, canary, needs, parameters } = algorithm
    return {
      name,
      kind: workloadOf(algorithm).kind,
      summary,
      sources,
      steps: steps ?? [],
      useWhen: useWhen ?? null,
      claims,
      canary: canary === true,
      needs,
      parameters,
    }
  }),
  /** The scenarios, each with its `source`. */
  scenarios: scenarios.map(({ name, summary, source }) => ({ name, summary, source })),
  /** The kinds of faults. */
  faults: Object.values(faults).map(({ kind, summary }) => ({ name: kind, summary })),
  /** The guarantees, each with its `source` and `kind`. */
  checkers: checkers.map(({ guarantee, about, summary, source, kind }) => ({
    name: guarantee,
    about: about ?? 'locks',
    summary,
    source,
    kind,
    // The same in the words of release 7df8c2d.
    mood: MOODS[kind],
  })),
  /** The fault classes, for `--under`. */
  classes: allFaultClasses.map(({ name, summary }) => ({ name, summary })),
  /** The published fault sequences, each with its `algorithm`. */
  sequences: sequences.map(({ row, tells, lock }) => ({
    name: row,
    summary: tells,
    algorithm: lock,
  })),
})

/** The sections of `list`. */
export type CatalogueSection = keyof ReturnType<typeof catalogue>
