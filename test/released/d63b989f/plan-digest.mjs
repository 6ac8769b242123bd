/** A digest of a plan that ignores the order of its fields, and fields that a later version has added. */
import { createHash } from 'node:crypto'

/** Their keys are names of nodes, services and settings, not fields. */
const RECORDS = ['clocks', 'parameters', 'services', 'statedOptions']

const released = (value, parent, fields) => {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map((item) => released(item, parent, fields))
  const isRecord = RECORDS.includes(parent)
  return Object.fromEntries(
    Object.keys(value)
      .filter((key) => isRecord || fields.has(`${parent}.${key}`))
      .toSorted()
      .map((key) => [key, released(value[key], isRecord ? parent : key, fields)]),
  )
}

/** @param fields those of the release's schema of plans, each as `parent.name` */
export const digestOf = (plan, fields) =>
  createHash('sha256')
    .update(JSON.stringify(released(plan, '', fields)))
    .digest('hex')
    .slice(0, 8)
