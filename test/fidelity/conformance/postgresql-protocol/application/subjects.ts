/** The subjects with the SQL of whole applications. Some of it is newer than PostgreSQL 15, so only 18 plays them. */

import { citextSubjects } from './citext.ts'
import { containerSubjects } from './containers.ts'
import { definitionSubjects } from './definitions.ts'
import { enumSubjects } from './enums.ts'
import { expressionSubjects } from './expressions.ts'
import { foreignKeySubjects } from './foreign-keys.ts'
import { ormSubjects } from './orms.ts'
import { querySubjects } from './queries.ts'
import { rangeSubjects } from './ranges.ts'
import { serverSubjects } from './server.ts'
import { timeSubjects } from './times.ts'
import { windowSubjects } from './windows.ts'
export const applicationSubjects = {
  ...serverSubjects,
  ...definitionSubjects,
  ...expressionSubjects,
  ...timeSubjects,
  ...containerSubjects,
  ...enumSubjects,
  ...rangeSubjects,
  ...citextSubjects,
  ...ormSubjects,
  ...windowSubjects,
  ...querySubjects,
  ...foreignKeySubjects,
}
