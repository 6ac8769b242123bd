/** Kubernetes: sequences that are always recorded, by what they show. */

import type { Sequence, Step, Write } from './steps.ts'

const get = (client: number): Step => ({ client, does: 'get' })
const write = (client: number, does: Write, leaseDurationMs = 15_000): Step => ({
  client,
  does,
  leaseDurationMs,
})

export const examples: Readonly<Record<string, Sequence>> = {
  'only the first of two candidates creates the object': [
    get(0),
    get(1),
    write(0, 'create'),
    write(1, 'create'),
    get(1),
  ],
  'a renewal makes a takeover with the version before it fail': [
    write(0, 'create'),
    get(1),
    write(0, 'renew'),
    write(1, 'take-over'),
    get(1),
    write(1, 'take-over'),
    write(0, 'renew'),
  ],
  'a release with the newest version removes another holder': [
    write(0, 'create'),
    get(1),
    write(1, 'take-over'),
    write(0, 'release'),
    get(0),
    write(0, 'release'),
    get(1),
  ],
  'an update that changes nothing keeps the version, but needs the newest one': [
    write(0, 'create'),
    get(1),
    write(0, 'repeat'),
    write(1, 'take-over'),
    write(0, 'repeat'),
  ],
  'a duration of less than a second is invalid': [
    write(0, 'create', 999),
    get(0),
    write(0, 'create', 10_900),
    write(1, 'create', 0),
    get(1),
    write(0, 'renew', 500),
    write(0, 'renew', 1_000),
    write(1, 'take-over', 0),
  ],
  'an update does not create an object that was deleted': [
    write(0, 'create'),
    { client: 1, does: 'delete' },
    write(0, 'renew'),
    get(1),
    write(1, 'create'),
    write(0, 'renew'),
  ],
}
