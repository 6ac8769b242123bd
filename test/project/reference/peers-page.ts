/** Generates the page that compares the classic algorithms, from the search of each. */

import { algorithms, isPeers, PEER_FAULTS } from '#algorithms'
import type { PeerLock } from '#algorithms'
import { page, table } from '../../../docs/generate/markdown.ts'
import { Runner } from '../../../runs/engine/runner/runner.ts'
import { examine } from '../../../runs/explain/examine/examine.ts'
import { messagesText, outcomeWithout } from '../../../runs/output/text/exploration-text.ts'
import { MEMORY_MAX_MB } from '../../../runs/plans/systematic/peers/summary.ts'
import type { ExplorationSummary } from '../../../runs/plans/systematic/peers/summary.ts'

const searched = new WeakMap<PeerLock, ExplorationSummary>()

const explorationOf = (lock: PeerLock): ExplorationSummary => {
  const found = searched.get(lock) ?? examine(new Runner(lock), {}).exploration!
  searched.set(lock, found)
  return found
}

/** The counts for each size, as a range if they depend on who else asks. */
const messagesOf = ({ messagesPerEntry }: ExplorationSummary): readonly string[] =>
  messagesPerEntry.map(({ alone, inTurn, contended }) => {
    const counts = [alone, inTurn, contended].map((count) => count ?? Infinity)
    const ends = new Set([Math.min(...counts), Math.max(...counts)])
    return [...ends].map((count) => messagesText(count === Infinity ? null : count)).join(' to ')
  })

const rowOf = (lock: PeerLock): readonly string[] => {
  const exploration = explorationOf(lock)
  const outcomes = PEER_FAULTS.map((fault) => {
    const without = exploration.assumptions.find((one) => one.fault === fault)
    if (without === undefined) return 'tolerated'
    const { harm, text } = outcomeWithout(without)
    return without.found[0]?.harm === 'exclusion' ? `**${harm}**` : (harm ?? text)
  })
  return [`[${lock.name}](locks/${lock.name}.md)`, ...messagesOf(exploration), ...outcomes]
}

const HEAD = [
  '',
  ...[2, 3, 4].map((nodes) => `messages, ${nodes} nodes`),
  ...['messages are reordered', 'one is duplicated', 'one is lost', 'a node crashes'],
]

export const peersPage = (): string =>
  page(
    'The classic algorithms',
    'This page compares the classic algorithms for mutual exclusion. They use no servers: the nodes that want the lock send messages to each other. To write such an algorithm yourself, follow [the guide](../guides/peers.md).',
    [
      table(HEAD, algorithms.filter(isPeers).map(rowOf)),
      '## Messages',
      `The first three columns show how many messages the nodes exchange for each entry into the critical section. locksim measures this under three
loads: a single node asks repeatedly, the nodes take turns, or all nodes keep asking. If the results differ, the cell shows the lowest and the highest.

Messages that a node sends to itself are not counted, so a central coordinator enters for free. The count is unbounded if a token keeps circulating
while no node wants the lock.`,
      '## Assumptions',
      `Each of the other columns allows one kind of fault, and shows the worst failure that the exhaustive search then finds. "Tolerated" means that the
algorithm claims to work despite that fault, and that no run has contradicted the claim.

Messages may be reordered any number of times, whereas each of the other faults happens once per run. The duplicate of a message may arrive at any
later time, and a crashed node never returns.`,
      '`npx locksim describe lamport` prints these results for one algorithm, and says how many states were searched. `fuzz` prints them too, and `fuzz --full` adds each counterexample.',
      '## What the search covers',
      `- **Failures.** The search looks for two nodes in the critical section at once, for a violated invariant, and for a handler that fails. It also looks
  for deadlock, which means that nodes are waiting and none of them can ever enter, even if messages keep circulating.
- **Starvation** only shows after more entries than the search can afford. locksim therefore tests it separately, in a few runs in which all nodes keep asking.
- **Sizes.** The search tries each number of nodes in the model’s \`sizes\`, and lets each node enter up to three times. When it tests a fault that
  the algorithm does not tolerate, each node enters up to twice.
- **Budget.** The search ends when its budget is spent, or when its tables reach about ${MEMORY_MAX_MB} MB. \`--effort\` multiplies the budget. Two states
  count as equal only if all their fields are equal, so a counter that keeps growing creates many states.
- **Counterexamples.** When the search finds a failing order of events, locksim repeats it as an ordinary [plan](../guides/plans.md), and reports it only
  if that run fails too. No shorter counterexample exists for the same number of nodes and entries.
- **Timers.** In the search, a timer can fire at any point, whereas in a run it fires only when it is due. For a model with timers, the search can
  therefore find failures, but it does not report any size as covered.
- **Random runs** follow the search. They add delays, pauses, partitions that deliver their messages late, and the faults that the model tolerates.`,
    ],
  )
