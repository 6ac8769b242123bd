/** The answer on an operation in words: its first line, and what a green result covers. */

import { isOperation } from '#algorithms'
import type { Operation } from '#algorithms'
import { countOf, numeral } from '#checkers'
import { listOf } from '#sim'
import { isAccepted, unjudgedRunsOf } from '../../commands/fuzz/fuzz-outcome.ts'
import type { AnsweredCampaign } from '../../commands/fuzz/fuzz-outcome.ts'
import type { SweepSummary } from '../../explain/examine/examined.ts'
import { spokenDuration } from '../../engine/plan/fault-words.ts'
import { EXIT } from '../../engine/run/outcome.ts'
import type { JobTroubleName } from '../../engine/workloads/operation/job-troubles.ts'
import type { Sign } from '../verdict-signs.ts'
import { STORE } from '../../engine/plan/lock-setup.ts'
import { jobErrorsText } from '../../engine/requests/job-errors.ts'

const TROUBLE_WORDS: Readonly<Record<JobTroubleName, string>> = {
  race: 'pauses',
  'race-after': 'pauses',
  pause: 'pauses',
  'pause-after': 'pauses',
  stall: 'SQL stalls',
  lag: 'replica lag',
  'long-lag': 'replica lag',
  crash: 'crashes',
  'reply-lost': 'lost messages',
  lost: 'lost messages',
  late: 'late requests',
  'cut-off': 'partitions',
  restart: 'server restarts',
  'restart-after': 'server restarts',
  'empty-restart': 'a Redis that loses its locks',
  failover: 'a Redis failover',
  clock: 'server clocks that jump',
  eviction: 'eviction',
  refused: 'error replies',
  stop: 'SIGTERM',
}

/** Whether the operation has the servers for a fault. */
const canMeet = ({ needs, realCode }: Operation, name: string): boolean => {
  if (name.endsWith('lag')) return realCode?.observed.readReplicas !== undefined
  if (name === 'stall') return 'sql' in needs
  return 'redis' in needs || !['empty-restart', 'failover', 'eviction'].includes(name)
}

const keptText = ({ needs, observed }: Operation): string => {
  const { dataServers } = observed
  return [
    ...('sql' in needs ? ['PostgreSQL never lost a commit'] : []),
    ...(dataServers.length === 0
      ? []
      : [
          `${listOf(dataServers)} never lost a key, not even a lock, because setup or invariant use it`,
        ]),
  ].join('; ')
}

/** Writes to Redis may be those of a lock. */
const unreadText = ({ observed }: Operation, { rarelyRead = [] }: SweepSummary): string => {
  const unread = observed.unreadServers.filter((node) => !rarelyRead.includes(node))
  const names = unread.flatMap((node) =>
    node === STORE ? 'your HTTP stubs' : node.startsWith('redis') ? [] : 'PostgreSQL',
  )
  return names.length === 0
    ? ''
    : `jobs write to ${listOf(names)}, which the invariant does not read`
}

/** An invariant that only reads at once cannot see what a lease, a sweeper or a relay does later. */
const unawaitedText = ({ awaitsRecovery }: SweepSummary): string =>
  awaitsRecovery
    ? ''
    : 'whether interrupted work is done in the end, because the invariant never waited or ran your recovery'

const acceptedText = ({ accepts, answer }: AnsweredCampaign): string => {
  const seen = accepts.filter((name) => answer.findings.some(({ ending }) => ending?.name === name))
  const unseen = accepts.filter((name) => !seen.includes(name))
  return [
    ...(seen.length === 0 ? [] : [`${seen.join(', ')} (it does go wrong then)`]),
    ...(unseen.length === 0 ? [] : [`${unseen.join(', ')} (not seen)`]),
  ].join('; ')
}

const pauseText = (
  { observed: { leasesMs } }: Operation,
  { longestPauseMs }: SweepSummary,
): string => {
  const lease =
    leasesMs.length === 0 ? 'no lease is known' : `lease ${listOf(leasesMs.map(spokenDuration))}`
  return `${longestPauseMs === 0 ? 'none' : spokenDuration(longestPauseMs)} (${lease})`
}

/** A label and a text for each thing that the result assumes or covers; none unless it is about an operation. */
export const coveredRows = (result: AnsweredCampaign): readonly (readonly [string, string])[] => {
  const { algorithm: operation, examination, coverage } = result
  const { sweep, search } = examination
  if (!isOperation(operation) || sweep === undefined) return []
  const { begun = 0, returned = 0 } = coverage.jobs ?? {}
  const tried = new Set(sweep.troubles.map((name) => TROUBLE_WORDS[name]))
  const untried = Object.entries(TROUBLE_WORDS).flatMap(([name, words]) =>
    tried.has(words) || !canMeet(operation, name) ? [] : words,
  )
  const rows = {
    jobs: `${numeral(returned + sweep.returned)} of ${numeral(begun + sweep.jobs)} returned; under faults, up to ${sweep.clients} ran at once`,
    'without faults': jobErrorsText(sweep.errors),
    'not judged': `${countOf(unjudgedRunsOf(result), 'run')} ended before the invariant${sweep.unended || coverage.firstUnended ? ' did' : ''}`,
    'longest pause': pauseText(operation, sweep),
    accepted: acceptedText(result) || 'no known limitations',
    'kept its data': keptText(operation),
    'not checked': unreadText(operation, sweep),
    'not tested': unawaitedText(sweep),
    tried:
      tried.size === 0
        ? 'no faults'
        : `${[...tried].join(', ')}; up to ${search?.depth ?? 1} in a run`,
    'not tried': [...new Set(untried), 'power loss', 'wrong client clocks'].join(', '),
    'left out': [
      ...sweep.leftOut,
      ...(search?.leftOut
        ? [`${countOf(search.leftOut, 'run')} on error paths (see --effort)`]
        : []),
    ].join('; '),
  }
  return Object.entries(rows).filter(([, text]) => text !== '')
}

/** The first line of a campaign with exit code 0; undefined for any other, and for a lock. */
export const greenHeadlineOf = (result: AnsweredCampaign): readonly [Sign, string] | undefined => {
  const { algorithm, answer, asked: guarantee } = result
  if (!isOperation(algorithm) || answer.exitCode !== EXIT.held) return undefined
  const what = guarantee === undefined || guarantee === 'invariant' ? 'its invariant' : guarantee
  const where = answer.findings.some((one) => isAccepted(result, one))
    ? 'apart from the failures that you accept'
    : 'in these runs (evidence, not proof)'
  return ['good', `${algorithm.name}: ${what} held ${where}.`]
}
