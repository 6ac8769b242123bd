/** The registry of sequences: one line per section. */

import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { didYouMean, InputError } from '../../engine/plan/errors.ts'
import { parsePlan, PLAN_FORMAT } from '../../engine/plan/plan.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { planScenario, scenarioNamed } from '../scenarios/index.ts'
import { a01 } from './a01-primary-key-insert.ts'
import { a02 } from './a02-sweeper.ts'
import { a03 } from './a03-reentrant.ts'
import { a04 } from './a04-blocking.ts'
import { a05 } from './a05-queue.ts'
import { a06 } from './a06-two-way-sync.ts'
import { a07 } from './a07-version.ts'
import { a08 } from './a08-for-update.ts'
import { a09 } from './a09-setnx-expire.ts'
import { a10 } from './a10-setnx-getset.ts'
import { a11 } from './a11-redis-lock-util.ts'
import { a12 } from './a12-redlock-told.ts'
import { a13 } from './a13-watchdog.ts'
import { a14 } from './a14-zookeeper-ephemeral.ts'
import { a15 } from './a15-zookeeper-sequential.ts'
import { a16 } from './a16-distributed-lock.ts'
import { a17 } from './a17-consul.ts'
import { a18 } from './a18-redis-queues.ts'
import { a19 } from './a19-two-phase-commit.ts'
import { a20 } from './a20-three-phase-commit.ts'
import { b01 } from './b01-set-nx-px.ts'
import { b02 } from './b02-redlock.ts'
import { b03 } from './b03-npm-packages.ts'
import { b04a } from './b04a-rlock.ts'
import { b04b } from './b04b-multilock.ts'
import { b04c } from './b04c-fair-lock.ts'
import { b04d } from './b04d-fenced-lock.ts'
import { b05 } from './b05-curator.ts'
import { b06 } from './b06-zookeeper-recipe.ts'
import { b07 } from './b07-etcd.ts'
import { b08 } from './b08-chubby.ts'
import { b09 } from './b09-consul.ts'
import { b10 } from './b10-dynamodb.ts'
import { b11 } from './b11-postgres.ts'
import { b12 } from './b12-mysql.ts'
import { b13 } from './b13-shedlock.ts'
import { b14 } from './b14-spring.ts'
import { b15 } from './b15-kubernetes.ts'
import { b16 } from './b16-fenced-lock.ts'
import { b16Memcached } from './b16-memcached.ts'
import { b17 } from './b17-schedulers.ts'
import type { Sequence, SequencePlan, SequenceSection } from './sequence.ts'

export type { Sequence, SequenceSection, Shows } from './sequence.ts'

/** Every section, in the order of the sources. */
// prettier-ignore
export const sections: readonly SequenceSection[] = [
  a01,
  a02,
  a03,
  a04,
  a05,
  a06,
  a07,
  a08,
  a09,
  a10,
  a11,
  a12,
  a13,
  a14,
  a15,
  a16,
  a17,
  a18,
  a19,
  a20,
  b01,
  b02,
  b03,
  b04a,
  b04b,
  b04c,
  b04d,
  b05,
  b06,
  b07,
  b08,
  b09,
  b10,
  b11,
  b12,
  b13,
  b14,
  b15,
  b16Memcached,
  b16,
  b17,
]

/** The sequences of all sections. */
export const sequences: readonly Sequence[] = sections.flatMap((section) => section.sequences)

/** Suffix of a row's name for its repaired form. */
const REPAIRED = '/repaired'

/** Names under which sequences can be run: rows, and rows with `/repaired`. */
const sequenceNames = (): readonly string[] =>
  sequences.flatMap(({ row, repaired }) => (repaired === undefined ? [row] : [row, row + REPAIRED]))

/**
 * The sequence of this row, and whether its repaired form is meant.
 *
 * @throws InputError that names the nearest known row
 */
export const sequenceNamed = (
  name: string,
): { readonly sequence: Sequence; readonly isRepaired: boolean } => {
  const isRepaired = name.endsWith(REPAIRED)
  const row = isRepaired ? name.slice(0, -REPAIRED.length) : name
  const found = sequences.find((sequence) => sequence.row.toLowerCase() === row.toLowerCase())
  if (found === undefined) {
    throw new InputError(
      `there is no sequence "${name}"${didYouMean(row, sequenceNames())}; \`locksim list sequences\` shows them all`,
    )
  }
  if (isRepaired && found.repaired === undefined) {
    throw new InputError(`${found.row} has no repaired form`)
  }
  return { sequence: found, isRepaired }
}

const built = (name: string, lock: string, plan: SequencePlan, seed: number): Plan => {
  const { scenario, parameters, ...rest } = plan
  const algorithm = algorithmNamed(lock)
  const given = parameters ?? {}
  if (scenario === undefined) {
    return parsePlan({
      format: PLAN_FORMAT,
      algorithm: algorithm.name,
      sequence: name,
      seed,
      parameters: given,
      ...rest,
    })
  }
  const base = planScenario(scenarioNamed(scenario), algorithm, seed, { parameters: given })
  if ('skip' in base) throw new InputError(`${lock} cannot run ${scenario}: ${base.skip}`)
  const { scenario: _scenario, ...planned } = base
  return parsePlan({ ...planned, sequence: name, ...rest })
}

/** The plan of a sequence, or of its repaired form. */
export const planSequence = (sequence: Sequence, seed: number, isRepaired = false): Plan => {
  const { lock, plan, repaired } = sequence
  return isRepaired && repaired !== undefined
    ? built(sequence.row + REPAIRED, repaired.lock ?? lock, repaired.plan, seed)
    : built(sequence.row, lock, plan, seed)
}

/** What happens in the sequence that a plan came from, and what was repaired; undefined if it came from none. */
export const sequenceText = ({ sequence }: Pick<Plan, 'sequence'>): string | undefined => {
  const [row, repaired] = sequence?.split('/') ?? []
  const found = sequences.find((one) => one.row === row)
  if (found === undefined) return undefined
  return repaired !== undefined && found.repaired !== undefined
    ? `${found.tells}; repaired: ${found.repaired.how}`
    : found.tells
}
