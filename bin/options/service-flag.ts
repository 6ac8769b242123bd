/** `--service`: what the user's own servers are like. */

import type { AnyAlgorithm } from '#algorithms'
import { services } from '#sim'
import type { ServiceName } from '#sim'
import { msOfDuration } from '../../runs/engine/plan/read-duration.ts'
import { InputError } from '../../runs/engine/plan/errors.ts'
import { checkStated } from '../../runs/engine/plan/service-options.ts'
import type { StatedOptions } from '../../runs/engine/plan/service-options.ts'
import { collected } from './option-values.ts'

/** The arguments that declare the option. */
export const SERVICE = [
  '--service <name=value>',
  'how your servers are set up, e.g. persistence=always or replication=none; repeatable',
  collected,
] as const

const valueOf = (name: string, text: string): StatedOptions[string] => {
  if (text === 'true' || text === 'false') return text === 'true'
  if (/^-?\d+(\.\d+)?$/.test(text)) return Number(text)
  return (name.endsWith('Ms') ? msOfDuration(text) : undefined) ?? text
}

/** An option may have its service in front, as in a plan: `sql.pooler`. */
const withoutService = (text: string): string =>
  text.replace(/^(\w+)\.(\w+)/, (whole, service: string, name: string) =>
    Object.hasOwn(services, service) && name in services[service as ServiceName].options
      ? name
      : whole,
  )

/**
 * The part of a request that the option gives; empty without it. The options are checked if the locks are known already.
 *
 * @throws InputError for text that is not `name=value`, and for an option that none of the locks has
 */
export const askService = (
  written: readonly string[] | undefined,
  locks?: readonly AnyAlgorithm[],
): { readonly service?: StatedOptions } => {
  if (written === undefined) return {}
  const entries = written.map((one) => {
    const [, name, text] = /^([^=]+)=(.*)$/s.exec(withoutService(one)) ?? []
    if (name !== undefined && text !== undefined) return [name, valueOf(name, text)] as const
    throw new InputError(`--service: found "${one}", expected name=value, e.g. persistence=always`)
  })
  const service = Object.fromEntries(entries)
  if (locks !== undefined) checkStated('--service', locks, service)
  return { service }
}
