/** ZooKeeper: sequences that are always recorded, by what they show. */

import type { Step } from './steps.ts'

const parent: Step = { client: 0, asks: ['create /a'] }
const queue: Step = { client: 0, asks: ['create -e -s /a/lock-'] }

/** With one server. */
export const examples: Readonly<Record<string, readonly Step[]>> = {
  'a session goes on over another connection, with its nodes and its watches': [
    parent,
    queue,
    { client: 0, asks: ['ls -w /a'] },
    { client: 0, does: 'drop' },
    { client: 1, asks: ['create -e -s /a/lock-'] },
    { client: 0, does: 'attach', to: 0 },
    { client: 0, asks: ['delete /a/lock-0000000000'] },
  ],
  'a session expires with its nodes, and its client is told when it is back': [
    parent,
    queue,
    { client: 1, asks: ['create -e -s /a/lock-', 'stat -w /a/lock-0000000000'] },
    { client: 0, does: 'drop' },
    { client: 0, does: 'long silence' },
    { client: 0, does: 'attach', to: 0 },
    { client: 0, asks: ['ls /a'] },
  ],
  'a change is made only if the lock node is still there': [
    parent,
    { client: 0, asks: ['create -e /a/c', 'check -v 0 /a/c; set /a x'] },
    { client: 1, asks: ['delete /a/c'] },
    { client: 0, asks: ['set /a y; check -v 0 /a/c', 'get /a'] },
  ],
  'a container vanishes after its last child, and its numbers begin again': [
    { client: 0, asks: ['create -c /a', 'create -c /b'] },
    queue,
    { client: 1, asks: ['delete /a/lock-0000000000', 'stat -w /a'] },
    { passes: 'container check' },
    { client: 0, asks: ['create -c /a', 'create -e -s /a/lock-', 'ls /'] },
  ],
}

/** With an ensemble. */
export const ensembleExamples: Readonly<Record<string, readonly Step[]>> = {
  'a request on the old connection is refused after the session has moved': [
    parent,
    { client: 0, does: 'move', to: 1, late: 'create -e -s /a/lock-' },
    { client: 0, asks: ['ls /a'] },
  ],
  'a follower that is cut off serves old data, and refuses clients that have seen newer': [
    parent,
    { client: 0, asks: ['create -e /a/c'] },
    { fault: 'follower is cut off' },
    { client: 1, asks: ['delete /a/c'] },
    { client: 0, asks: ['stat /a/c', 'create /b', 'stat /b'] },
    { client: 1, does: 'move', to: 0 },
    { fault: 'none' },
    { client: 1, asks: ['stat /a/c', 'stat /b'] },
  ],
  'what a leader could not tell anybody dies with it, and sessions live on': [
    parent,
    { client: 0, asks: ['create -e /a/c', 'stat -w /b'] },
    { fault: 'leader is cut off' },
    { client: 2, asks: ['stat /a/c', 'create /b', 'delete /a/c'] },
    { fault: 'leader is dead' },
    { client: 1, asks: ['stat /a/c', 'stat /b', 'create /b'] },
  ],
}
