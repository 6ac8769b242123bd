/** The situations in which a recording covers each command. */

import { nameOf } from './steps.ts'
import type { Recording } from './steps.ts'

/** The role of a server of a group at the time of a request. */
export function* situationsIn({
  servers,
  steps,
  persistence,
}: Recording): Iterable<readonly [command: string, situation: string]> {
  const roles = servers === 1 ? ['one server'] : ['master', 'replica', 'replica']
  const cutOff = new Set<number>()
  for (const step of steps) {
    if ('request' in step) {
      const role = cutOff.has(step.server) ? 'cut off' : (roles[step.server] ?? '')
      yield [nameOf(step.request), persistence === undefined ? role : 'before a power cut']
    } else if ('cutOff' in step) cutOff.add(step.cutOff)
    else if ('heals' in step) cutOff.delete(step.heals)
    else if ('follows' in step) roles[step.follows] = 'replica'
    else if ('promotes' in step) {
      roles.forEach((role, server) => {
        if (role !== 'replica') roles[server] = 'old master'
      })
      roles[step.promotes] = 'promoted'
    }
  }
}
