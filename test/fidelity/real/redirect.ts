/** Leads the hosts that a module names to servers on this machine. */

import { promises as dns } from 'node:dns'
import { Socket } from 'node:net'
import type { TcpNetConnectOpts } from 'node:net'
import type { Job } from './job.ts'

/** Resolves the hosts of the job, because some client libraries look up an address before they connect. */
export const answerLookups = (hosts: Job['hosts']): void => {
  const lookup = dns.lookup as (name: string, ...rest: unknown[]) => Promise<unknown>
  const replaced: typeof lookup = (name, ...rest) =>
    lookup(hosts[name] === undefined ? name : '127.0.0.1', ...rest)
  Object.assign(dns, { lookup: replaced })
}

/** Redirects connections to the hosts of the job to their ports on this machine. */
export const redirectConnections = (hosts: Job['hosts']): void => {
  const connect = Socket.prototype.connect as (...given: unknown[]) => Socket
  Socket.prototype.connect = function (this: Socket, ...given: unknown[]) {
    // `net.connect` passes its options and its callback as one list.
    const [first, second, third] = (Array.isArray(given[0]) ? given[0] : given) as unknown[]
    // `pg` passes a port and a host.
    const [options, done] =
      typeof second === 'string' ? [{ host: second }, third] : [first as TcpNetConnectOpts, second]
    const port = hosts[options.host ?? '']
    if (port === undefined) {
      if (options.host === '127.0.0.1') return connect.apply(this, given)
      throw new Error(`${options.host} is not among the servers: ${Object.keys(hosts).join(', ')}`)
    }
    return connect.call(this, { ...options, host: '127.0.0.1', port }, done)
  } as typeof Socket.prototype.connect
}
