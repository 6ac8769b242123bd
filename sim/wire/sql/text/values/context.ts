/** What values need to know of the session that reads, writes or computes them. */

import { UTC } from '../../../../kernel/index.ts'
import type { TimeZone } from '../../../../kernel/index.ts'
import { unmodelled } from '../errors.ts'

export interface Context {
  zone(): TimeZone
  /** The OID of a table, index or sequence, whose name is written as in a statement. */
  relationOid(name: string): number
  relationName(oid: number): string
  /** Whether the open transaction has added this label to an older enum. */
  isNewLabel(enumId: string, label: string): boolean
  /** Ends the run if the session does not find the operators of an extension. */
  checkExtension(name: string): void
}

export const NO_SESSION: Context = {
  zone: () => UTC,
  relationOid: () => unmodelled('a regclass in this place'),
  relationName: String,
  isNewLabel: () => false,
  checkExtension: () => undefined,
}
