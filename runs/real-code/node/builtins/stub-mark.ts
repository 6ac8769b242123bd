/** The text of a stub, by which it is recognised in a request. The host uses this file, too, so it has no imports. */

const MARK = '<locksim stub of '

export const stubText = (key: string): string => `${MARK}${key}>`

/** Why a request must not be sent: with a stub as its key or token, the verdict would be about another lock. */
export const stubProblemIn = (request: string): string | undefined => {
  const at = request.indexOf(MARK)
  if (at < 0) return undefined
  const key = request.slice(at + MARK.length, request.indexOf('>', at))
  return `sent a value from the stub of "${key}" to its server; use the real "${key}", or give it a function in locksim.mocks that returns real values`
}
