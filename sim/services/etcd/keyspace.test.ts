/** Tests of what the store of etcd keeps for checkers. What it answers is compared with the real server in `test/fidelity/conformance`. */

import { expect, it } from 'vitest'
import { applyCommand, newKeySpace } from './keyspace.ts'

it('remembers on whose behalf a key was created, also after others have written it', () => {
  const space = newKeySpace()
  const origin = (client: string) =>
    ({ client, hold: `${client}#1`, activity: 'acquiring' }) as const
  const write = (client: string): void => {
    applyCommand(space, { op: 'put', key: 'a', value: '', lease: 0 }, origin(client))
  }
  write('client-1')
  write('client-2')
  expect(space.keys.get('a')).toMatchObject({
    origin: { client: 'client-1' },
    writer: { client: 'client-2' },
  })
})
