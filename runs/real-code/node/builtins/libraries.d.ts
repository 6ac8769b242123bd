/** Types of libraries in this folder that have none of their own. */

declare module 'readable-stream/lib/stream.js' {
  import stream = require('node:stream')
  export = stream
}

declare module 'undici/lib/web/fetch/index.js' {
  const library: { readonly fetch: unknown }
  export default library
}
declare module 'undici/lib/web/fetch/formdata.js' {
  const library: { readonly FormData: unknown }
  export default library
}
declare module 'undici/lib/web/fetch/headers.js' {
  const library: { readonly Headers: unknown }
  export default library
}
declare module 'undici/lib/web/fetch/request.js' {
  const library: { readonly Request: unknown }
  export default library
}
declare module 'undici/lib/web/fetch/response.js' {
  const library: { readonly Response: unknown }
  export default library
}

declare module '@ungap/structured-clone' {
  const clone: <Value>(value: Value, options?: object) => Value
  export default clone
}

declare module 'event-target-shim' {
  type Listener = (event: Event) => void

  export class Event {
    constructor(type: string, options?: object)
    readonly type: string
  }
  export class EventTarget {
    addEventListener(type: string, listener: Listener, options?: { readonly once?: boolean }): void
    removeEventListener(type: string, listener: Listener): void
    dispatchEvent(event: Event): boolean
  }
  export const defineEventAttribute: (target: EventTarget, type: string) => void
  export const setErrorHandler: (handler: (error: Error) => void) => void
  export const setWarningHandler: (handler: () => void) => void
}
