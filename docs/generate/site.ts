/** Completes the web site after its pages are built: the results in the table of locks, the sources for the playground, and the page of one run. */

import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import { writeHtmlReport } from '../../runs/api/html-report.ts'
import { dataText } from '../../runs/output/html/page-text.ts'
import { tableJson } from './table-json.ts'
import { run } from '../../runs/engine/runner/runner.ts'
import { planScenario, scenarioNamed } from '../../runs/plans/scenarios/index.ts'
import { recordedRows, ROOT } from './records.ts'
import { addLockSources } from './lock-lines.ts'

const SITE = join(ROOT, 'dist/bundle/site')
const TABLE = join(SITE, 'locks.html')

renameSync(join(SITE, 'play.html'), join(SITE, 'index.html'))

addLockSources(SITE)

const table = dataText(tableJson(recordedRows()))
writeFileSync(
  TABLE,
  readFileSync(TABLE, 'utf8').replace('"locksim-table-data"', () => table),
)

const plan = planScenario(scenarioNamed('gc-pause'), algorithmNamed('redlock'), 42)
if ('skip' in plan) throw new Error(plan.skip)
writeHtmlReport(SITE, 'run', run(plan), { compare: true })
