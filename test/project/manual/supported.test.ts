/** docs/real-code/supported.md names the versions that the tests install. */

import { describe, expect, it } from 'vitest'
import {
  PACKAGES,
  packagesIn,
  TABLE,
  testedVersions,
} from '../../support/helpers/supported-page.ts'

const versionsOf = (name: string) => testedVersions(name).map(({ version }) => version)

/** Before 1.0, the second number marks breaking changes. */
const majorOf = (version: string) => /^(?:0\.)?\d+/.exec(version)?.[0]

describe('the page of what runs', () => {
  const clients = packagesIn(TABLE)
  const names = [...new Set(clients.map(({ name }) => name))]

  it('gives versions for the clients of both servers', () => {
    expect(names).toEqual(expect.arrayContaining(['ioredis', 'redis', 'pg', 'postgres']))
  })

  it.each(names)('names exactly the tested major versions of %s', (name) => {
    const named = clients.filter((one) => one.name === name).map(({ version }) => version)
    expect(new Set(named)).toEqual(new Set(versionsOf(name).map(majorOf)))
  })

  it.each(packagesIn(PACKAGES))(
    'lists $name in a tested version, $version',
    ({ name, version }) => {
      expect(versionsOf(name)).toContain(version)
    },
  )
})
