import { describeKilledCampaigns } from './resume.ts'

describeKilledCampaigns({ builtIn: 4, model: 10, realCode: 6 })
