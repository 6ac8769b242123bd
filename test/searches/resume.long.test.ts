import { describeKilledCampaigns } from './resume.ts'

// Real code needs two whole campaigns before its first kill.
describeKilledCampaigns({ builtIn: 2, model: 2, realCode: 0 })
