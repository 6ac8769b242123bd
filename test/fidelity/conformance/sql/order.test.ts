/** How often a client that releases a lock and requests it again at once overtakes two waiting clients. */

// The replay of a recording searches for choices that lead to it, so it cannot show that the model chooses as often as the real server.

import { describe, expect, it } from 'vitest'
import { randomChoice } from '../../../../sim/kernel/index.ts'
import type { Flavour } from '../../../../sim/services/sql/statements.ts'
import type { AnyComparison } from '../comparison.ts'
import { readRecorded } from '../recorded.ts'
import type { Answer } from './database.ts'
import { mariadb, postgresql } from './index.ts'
import { Model } from './model.ts'
import type { Recording } from './play.ts'
import { CLIENTS } from './steps.ts'
import { RECORDED_TURNS, takeTurns, turns } from './turns.ts'
import type { Turns } from './turns.ts'

const TURNS = 300
const TURN_MS = 50

type Answers = Readonly<Record<number, Answer>>

/** The share of turns after which the same client has the lock. */
const overtakes = (answers: readonly Answers[]): number => {
  const holders = answers.flatMap((each) => CLIENTS.filter((client) => client in each))
  return holders.slice(1).filter((holder, turn) => holder === holders[turn]).length / holders.length
}

const inReality = (comparison: AnyComparison, lock: string): number => {
  const recorded = readRecorded(comparison).find(({ title }) => title === `turns: ${lock}`)
  if (recorded === undefined) throw new Error(`${comparison.name} has no recording of ${lock}`)
  const { steps } = recorded.recording as Recording
  // Before and after the turns each client sends one statement.
  return overtakes(steps.slice(0, CLIENTS.length + RECORDED_TURNS).map(({ answers }) => answers))
}

const inModel = (flavour: Flavour, lock: Turns): number => {
  const { steps, ...setting } = takeTurns(flavour, lock, TURNS)
  const model = new Model(setting, { flavour }, randomChoice(1))
  const inOrder = { pick: () => 0 }
  let holder = 0
  const answers = steps.map((step, index) => {
    const named =
      'holder' in step ? { requests: [{ client: holder, statements: step.holder }] } : step
    const given = model.take(named, index * TURN_MS, (index + 1) * TURN_MS, inOrder)
    holder = CLIENTS.find((client) => client in given) ?? holder
    return given
  })
  return overtakes(answers)
}

describe.each([
  ['postgresql', postgresql, 'postgres'],
  ['mariadb', mariadb, 'innodb'],
] as const)('%s', (_name, comparison, flavour) => {
  it.each(Object.entries<Turns>(turns[flavour]))(
    'lets the holder overtake waiting clients as often as the real server: %s',
    (name, lock) => {
      const real = inReality(comparison, name)
      const model = inModel(flavour, lock)
      // The model must never do what the real server never does.
      expect(Math.abs(model - real)).toBeLessThanOrEqual(real === 0 ? 0 : 0.25)
    },
  )
})
