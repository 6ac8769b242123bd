/** The reference lists every field of a definition, and demands a description of each. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { SourceFile } from '../../support/helpers/declarations.ts'
import { declared, fieldList, fieldsOf } from './fields.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-fields-'))
afterAll(() => rmSync(folder, { recursive: true }))

const path = join(folder, 'definitions.ts')
writeFileSync(
  path,
  `interface Base { /** Its name. */ name: string; /** @internal */ cache: object }
  interface Lock extends Base { /** Frees it. */ release(held: object): void }
  const early = object({ /** See docs/guides/ci.md#records. */ env: string() })
  const settings = object({ ...early.entries, /** The key. */ key: string() })
  const LIMITS = [/** A pause. */ 'late', 'stuck']`,
)

const listOf = (name: string): string => fieldList(fieldsOf(declared(SourceFile.at(path), name)))

describe('a list of fields', () => {
  it('has the inherited fields of an interface, but no internal ones', () => {
    expect(listOf('Lock')).toBe('- `name`: Its name.\n- `release(held)`: Frees it.')
  })

  it('has the spread fields of a schema, with links to the pages that they name', () => {
    expect(listOf('settings')).toBe(
      '- `env`: See [ci.md#records](../guides/ci.md#records).\n- `key`: The key.',
    )
  })

  it('fails for an entry without a comment', () => {
    expect(() => listOf('LIMITS')).toThrow('stuck has no doc comment')
  })
})
