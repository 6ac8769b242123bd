/** Gives each generator a turn, and the rest of the time to those that have covered least. */

import { TEST_SEEDS } from '../seed.ts'
import type { CaseGenerator } from './generators.ts'
import { coverageIn, logCase, readLog } from './search-log.ts'
import { runVitest } from './start-vitest.ts'
import type { SearchTurn } from './turn-runner.ts'

export interface SearchRequest {
  readonly generators: readonly CaseGenerator[]
  /** The options of vitest. */
  readonly words: readonly string[]
  /** The search continues where this log ends. */
  readonly log: string
  readonly timeMs: number
  /** Whether the search outlasts its time, if a generator has not had its turn yet. */
  readonly waitsForAll?: boolean
  readonly lanes: number
  readonly interrupt: AbortSignal
  readonly print: (text: string) => void
}

/** A generator uses seeds in a row, so those of two laps are far apart. */
const LAP_SEEDS = 100_003
/** The first turns take about this share of the time. Later ones are longer, because each starts a cold process. */
const FIRST_SHARE = 0.2
const LATER_SHARE = 2

/** The command that repeats a failure prints all of it. */
const FAILURE_LINES = 100

/** Why a generator gets no more turns: an error outside of its cases, or no case that can run on this machine. */
export type Dropped = Map<string, 'FAILED' | 'not tested'>

export const takeTurns = async ({
  generators,
  words,
  log,
  timeMs,
  waitsForAll = false,
  lanes,
  interrupt,
  print,
}: SearchRequest): Promise<Dropped> => {
  const deadline = new AbortController()
  const signal = AbortSignal.any([interrupt, deadline.signal])
  const { seed: firstSeed } = readLog(log)
  const [served, running] = [new Set<string>(), new Set<string>()]
  const dropped: Dropped = new Map()

  let isTimeUp = false
  const endIfDue = (): void => {
    const isWaiting = waitsForAll && served.size < generators.length
    if (isTimeUp && !isWaiting) deadline.abort()
  }
  const timer = setTimeout(() => {
    isTimeUp = true
    endIfDue()
  }, timeMs)

  const next = (): CaseGenerator | undefined => {
    const { entries } = readLog(log)
    const lapsOf = (file: string): number => coverageIn(entries, file).laps
    return generators
      .filter(
        ({ file, isSeeded }) =>
          !running.has(file) && !dropped.has(file) && (isSeeded || lapsOf(file) < 1),
      )
      .sort(
        ({ file: one }, { file: other }) =>
          Number(served.has(one)) - Number(served.has(other)) || lapsOf(one) - lapsOf(other),
      )[0]
  }

  const takeTurn = async ({ file, isSeeded }: CaseGenerator): Promise<void> => {
    const { entries } = readLog(log)
    const { position, laps } = coverageIn(entries, file)
    const seed = (firstSeed + Math.floor(laps) * LAP_SEEDS) % TEST_SEEDS
    const endsAtMs =
      Date.now() +
      ((served.has(file) ? LATER_SHARE : FIRST_SHARE) * timeMs * lanes) / generators.length
    // With the offset, searches that are too short for a lap cover different cases.
    const turn: SearchTurn = { log, file, position, seed, endsAtMs, offset: isSeeded ? 0 : seed }
    const variables = { LOCKSIM_TURN: JSON.stringify(turn), LOCKSIM_SEED: String(seed) }
    const { hasPassed, output } = await runVitest([...words, file], variables, signal)
    if (signal.aborted) return
    const {
      position: ended,
      failed,
      unfinished,
    } = coverageIn(readLog(log).entries.slice(entries.length), file)
    // That case has ended its process.
    if (unfinished !== undefined) logCase(log, { ...unfinished, state: 'failed' })
    else if (!hasPassed && failed.length === 0) dropped.set(file, 'FAILED')
    else if (ended === 0) dropped.set(file, 'not tested')
    print(
      hasPassed
        ? `${String(ended).padStart(5)} passed  ${file}`
        : output.split('\n', FAILURE_LINES).join('\n'),
    )
  }

  const lane = async (): Promise<void> => {
    for (let one = next(); one !== undefined && !signal.aborted; one = next()) {
      running.add(one.file)
      await takeTurn(one)
      running.delete(one.file)
      served.add(one.file)
      endIfDue()
    }
  }
  await Promise.all(Array.from({ length: lanes }, lane))
  clearTimeout(timer)
  return dropped
}
