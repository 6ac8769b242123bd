/** The modules that mutants need. Loaded twice: unchanged, and with the mutant. */

export { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
export { parsePlan, PLAN_FORMAT } from '../../../runs/engine/plan/plan.ts'
export { run, Runner } from '../../../runs/engine/runner/runner.ts'
export { planScenario, scenarioNamed } from '../../../runs/plans/scenarios/index.ts'
export { planSequence, sequenceNamed } from '../../../runs/plans/published/index.ts'
export { drawPlan } from '../../../runs/plans/random/draw.ts'
export { plansFor } from '../../../runs/api/plans.ts'
export { shrink } from '../../../runs/explain/shrink/shrink-plan.ts'
