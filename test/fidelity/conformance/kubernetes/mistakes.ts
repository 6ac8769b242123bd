/** Mistakes that are planted in the model of the Lease object. */

import type { Mistake } from '../comparison.ts'

const file = 'algorithms/kubernetes/kubernetes-api.ts'

export const mistakes: readonly Mistake[] = [
  {
    fault: 'an update does not check the version',
    file,
    find: "is: '=', to: version",
    replace: "is: '>', to: version - 1",
  },
  {
    fault: 'a create replaces an object that exists',
    file,
    find: "is: '=', to: version",
    replace: "is: version === 0 ? '>' : '=', to: version || -1",
  },
  {
    fault: 'an update creates an object that was deleted',
    file,
    find: "is: '=', to: version",
    replace: "is: '<', to: version + 1",
  },
  {
    fault: 'an update that changes nothing gets a new version',
    file,
    find: 'text !== JSON.stringify(seen.record)',
    replace: 'true',
  },
  {
    fault: 'a duration of 0 is accepted',
    file,
    find: 'record.leaseDurationSeconds > 0',
    replace: 'record.leaseDurationSeconds >= 0',
  },
  {
    fault: 'a duration of one second is refused',
    file,
    find: 'record.leaseDurationSeconds > 0',
    replace: 'record.leaseDurationSeconds > 1',
  },
  { fault: 'an invalid update is stored', file, find: 'isValid(record) && text', replace: 'text' },
  {
    fault: 'an update checks the record before the version',
    file,
    find: "typeof version === 'string'",
    replace: "typeof version === 'string' && isValid(record)",
  },
  {
    fault: 'a get answers with the version at which the object was created',
    file,
    find: 'object.modRevision',
    replace: 'object.createRevision',
  },
]
