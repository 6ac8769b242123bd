/** A job that handles an HTTP request ends with its response, which may come long after its function has returned. */

import type { Prescribed } from './arguments.ts'
import type { ModuleBuilder } from './module-builder.ts'

const REQUESTS = new Set(['req', 'request', '_req'])
const RESPONSES = new Set(['res', 'response', 'reply'])
const SENDS = ['json', 'send', 'end', 'sendStatus', 'redirect', 'render']

/** It has no `await`, which would move it into the start of the process. */
const RESPONSE_OF = `(handle«: (res: never, next: never) => unknown») => {
  let returned«: unknown»
  return new Promise((resolve, reject) => {
    const fields = { statusCode: 200, locals: {}, headersSent: false, then: undefined }
    const end = (body«?: unknown») =>
      fields.statusCode < 400
        ? resolve({ status: fields.statusCode, body })
        : reject(new Error(\`status \${fields.statusCode}: \${JSON.stringify(body)}\`))
    const method = (name«: string») => (value«: never») => {
      if (['status', 'code', 'sendStatus', 'writeHead'].includes(name)) fields.statusCode = value
      if (['${SENDS.join("', '")}'].includes(name)) end(value)
      return res
    }
    const res«: object» = new Proxy(fields, {
      get: (_, key) => (key in fields ? Reflect.get(fields, key) : method(String(key))),
    })
    const next = (error«?: unknown») => (error ? reject(error) : end())
    returned = Promise.resolve(handle(res« as never», next« as never»)).catch(reject)
  }).finally(() => returned)
}`

/** The arguments through which the job responds; none if it is no handler, or never responds through them. */
export const responseArguments = ({ draft, target }: ModuleBuilder): Prescribed => {
  const { parameters } = draft.candidate.called
  const at = parameters.findIndex(
    ({ name, use }, index) =>
      RESPONSES.has(name) &&
      (REQUESTS.has(parameters[index - 1]?.name ?? '') ||
        use.members('called').some((method) => method === 'status' || SENDS.includes(method))),
  )
  const response = target.isJob && draft.returnsResponse !== true ? parameters[at] : undefined
  if (response === undefined) return new Map()
  const next = parameters[at + 1]?.name === 'next' ? [['next', 'next'] as const] : []
  return new Map([[response.name, 'res'], ...next])
}

/** The call of a job, which waits for its response if it has one. */
export const untilResponse = (to: ModuleBuilder, call: string): string => {
  const given = [...responseArguments(to).values()]
  if (given.length === 0) return call
  to.guesses.add('A job ends with its response, and throws for a status from 400 on.')
  return `${to.declare('responseOf', RESPONSE_OF)}((${given.join(', ')}) => ${call})`
}
