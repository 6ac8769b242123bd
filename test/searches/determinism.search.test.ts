import { describeDeterminism } from './determinism.ts'

describeDeterminism({ scenarioSeeds: 2, drawnPlans: 50 })
