/** What the locking providers use of `@medusajs/framework` 2.23.1; the framework itself takes 240 MB. */

const os = require('node:os')

/** Waits for all, also if one is rejected; then throws what the first of them was rejected with. */
exports.promiseAll = async (promises, { aggregateErrors = false } = {}) => {
  const states = await Promise.allSettled(promises)
  const reasons = states.filter(({ status }) => status === 'rejected').map(({ reason }) => reason)
  if (reasons.length === 0) return states.map(({ value }) => value)
  if (!aggregateErrors) throw reasons[0]
  throw new Error(reasons.map((reason) => reason?.message ?? String(reason)).join(os.EOL))
}

exports.MedusaError = class MedusaError extends Error {
  static Types = { CONFLICT: 'conflict' }

  constructor(type, message) {
    super(message)
    this.type = type
  }
}

exports.isDefined = (value) => value !== undefined

/** The base class of the provider for PostgreSQL, which calls none of its methods. */
exports.MedusaService = () => class {}

/** Describes tables. The provider passes the result to `MedusaService` only. */
const column = { primaryKey: () => column, nullable: () => column }
exports.model = { define: () => ({}), id: () => column, text: () => column, dateTime: () => column }
