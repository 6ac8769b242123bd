// How packages find their caller: `callsites` counts on the limit of frames that Node has, and `depd` sets its own.
import { basename } from 'node:path'

const sitesOf = (limit) => {
  const { prepareStackTrace, stackTraceLimit } = Error
  Error.prepareStackTrace = (_, sites) => sites
  if (limit !== undefined) Error.stackTraceLimit = Math.max(limit, stackTraceLimit)
  const { stack } = new Error('here')
  Error.prepareStackTrace = prepareStackTrace
  if (limit !== undefined) Error.stackTraceLimit = stackTraceLimit
  return stack
}
const caller = (limit) => {
  const [, site] = sitesOf(limit)
  console.log(basename(site.getFileName()), site.getFunctionName(), site.getLineNumber())
}
const before = Error.stackTraceLimit
caller()
caller(10)
console.log(Error.stackTraceLimit === before, typeof new Error('later').stack)
