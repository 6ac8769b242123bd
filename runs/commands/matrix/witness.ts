/** The plans behind the cells of the matrix: a cell stores only the seed of its smallest run. */

import { drawPlan } from '../../plans/random/draw.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import type { ClassOverrides } from '../../plans/scenarios/index.ts'
import { cellsOf } from './cells.ts'
import type { Cell, MatrixRow } from './cells.ts'

/** A cell, with the plan of the smallest run that violated its guarantee. */
export interface PlannedCell extends Cell {
  readonly plan: Plan | undefined
}

/** All cells of a row with their plans. `overrides` are those of its campaigns. */
export const plannedCells = (
  row: MatrixRow,
  overrides: ClassOverrides = {},
): readonly PlannedCell[] =>
  cellsOf(row).map((cell) => {
    const plan =
      cell.failing === undefined
        ? undefined
        : drawPlan(row.algorithm, cell.failing.seed, { ...overrides, under: cell.fault })
    return { ...cell, plan: plan === undefined || 'skip' in plan ? undefined : plan }
  })
