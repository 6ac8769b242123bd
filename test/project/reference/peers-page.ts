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
    'These algorithms have no servers: their nodes send messages to each other. [The guide](../guides/peers.md) shows how to write one.',
    [
      table(HEAD, algorithms.filter(isPeers).map(rowOf)),
      '## Messages',
      `The first columns count the messages between nodes for each entry into the critical section. They are measured under three loads: one
node asks again and again, the nodes take turns, or all keep asking. A range goes from the lowest of the three to the highest. What a node sends to
itself does not count, so the coordinator's own entries are free. A token that circles while no node asks makes the count unbounded.`,
      '## Assumptions',
      `The other columns show the worst that the exhaustive search finds with that fault alone. Messages may be reordered any number of times. Each
of the other faults happens once in a run: the copy of a message may arrive at any later time, and a crashed node never returns. "Tolerated"
means that the algorithm claims to work with that fault, and that no run has contradicted it.`,
      '`npx locksim describe lamport` prints the same for one algorithm, with the states that were searched. `fuzz` does so too, and with `--full` it shows each counterexample.',
      '## Limits of the search',
      `- It looks for two nodes inside, for a failed invariant or handler, and for waiting nodes of which none can enter, even if messages keep circling.
  Starvation takes more entries than it can afford, so it is only tested in a few runs in which all nodes keep asking.
- It tries the numbers of nodes in \`sizes\`, with up to three entries each, or two for an assumption. It ends when its budget is spent, which \`--effort\` multiplies, or when its tables
  reach about ${MEMORY_MAX_MB} MB. Two states count as equal only if all their fields are, so a counter that keeps growing makes a size large.
- Its path counts only if it also fails as an ordinary plan. A counterexample is a shortest one for its number of nodes and entries.
- A timer can fire at any point in the search, but only at its time in a run. For a model with timers it can therefore find failures, but reports no coverage.
- Random runs follow it. They have delays, pauses, partitions that deliver their messages late, and the faults that the model tolerates.`,
    ],
  )
