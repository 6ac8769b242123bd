/** All operators, and all functions that give one value. */

import { SERVER_FUNCTIONS } from '../server-functions.ts'
import type { Form, Functions } from '../values/overloads.ts'
import { ARRAY_FUNCTIONS } from './arrays.ts'
import { BYTE_FUNCTIONS } from './bytes.ts'
import { CITEXT_FUNCTIONS } from './citext.ts'
import { COMPARISONS } from './comparisons.ts'
import { JSON_BUILDERS } from './json-building.ts'
import { JSON_FUNCTIONS } from './json.ts'
import { LOG_POSITION_FUNCTIONS } from './log-positions.ts'
import { NUMBER_FUNCTIONS } from './numbers.ts'
import { PATTERN_FUNCTIONS } from './patterns.ts'
import { PERIOD_FUNCTIONS } from './periods.ts'
import { RANGE_FUNCTIONS } from './ranges.ts'
import { TEXT_FUNCTIONS } from './texts.ts'
import { FIELD_FUNCTIONS } from './time-fields.ts'
import { FORMAT_FUNCTIONS } from './time-formats.ts'
import { TIME_FUNCTIONS } from './times.ts'
import { UUID_FUNCTIONS } from './uuids.ts'

const GROUPS: readonly Functions[] = [
  COMPARISONS,
  NUMBER_FUNCTIONS,
  TEXT_FUNCTIONS,
  PATTERN_FUNCTIONS,
  CITEXT_FUNCTIONS,
  BYTE_FUNCTIONS,
  TIME_FUNCTIONS,
  FIELD_FUNCTIONS,
  FORMAT_FUNCTIONS,
  PERIOD_FUNCTIONS,
  RANGE_FUNCTIONS,
  ARRAY_FUNCTIONS,
  JSON_FUNCTIONS,
  JSON_BUILDERS,
  UUID_FUNCTIONS,
  LOG_POSITION_FUNCTIONS,
  SERVER_FUNCTIONS,
]

/** None if the function or operator is not modelled. */
export const formsOf = (name: string): readonly Form[] =>
  GROUPS.flatMap((group) => (Object.hasOwn(group, name) ? (group[name] ?? []) : []))
