/** The situations in which a recording shows each command of etcd. */

import type { RecordedStep, Recording } from './server.ts'
import type { Request } from './steps.ts'

const commandOf = (request: Request): string => {
  switch (request.op) {
    case 'range': {
      const { prefix, only, serializable } = request
      if (serializable === true) return 'range, serializable'
      return only === undefined ? `range${prefix === true ? ' of a prefix' : ''}` : only
    }
    case 'put':
      return request.lease === 0 ? 'put' : 'put with a lease'
    case 'watch':
      return request.prefix ? 'watch of a prefix' : 'watch'
    default:
      return request.op
  }
}

const outcomeOf = (answer: unknown): string => {
  const { error, succeeded, deleted, ttlMs, kvs } = answer as Readonly<Record<string, unknown>>
  if (error !== undefined) return 'refused'
  const isWithoutEffect =
    succeeded === false || deleted === 0 || ttlMs === 0 || (Array.isArray(kvs) && kvs.length === 0)
  return isWithoutEffect ? 'without effect' : 'done'
}

const faultOf = (step: Extract<RecordedStep, { readonly fault: unknown }>): string =>
  step.server === 0 ? `leader ${step.fault}` : 'follower down'

export function* covers({ steps }: Recording): Iterable<readonly [string, string]> {
  let since = ''
  const watches = steps.flatMap((step) =>
    'ask' in step && step.ask.op === 'watch' ? [commandOf(step.ask)] : [],
  )
  for (const [index, step] of steps.entries()) {
    if ('fault' in step) {
      since = faultOf(step)
      // It continues, and also reports later events.
      for (const watch of watches) yield [watch, since]
    } else if ('mend' in step) since = 'server back'
    else if ('end' in step) yield ['end of a lease', since === '' ? 'done' : since]
    else if ('send' in step) {
      const next = steps[index + 1]
      const outcome = step.appliedAt === undefined ? 'lost' : 'applied'
      if (next !== undefined && 'fault' in next) yield [`in flight, ${outcome}`, faultOf(next)]
    } else if ('ask' in step) {
      const { ask, answer } = step
      yield [commandOf(ask), since === '' ? outcomeOf(answer) : since]
    }
  }
}
