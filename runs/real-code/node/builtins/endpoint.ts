/** The ends of connections: the arguments of `connect` and `listen`, and the addresses of hosts. */

export type Listener = (...given: readonly unknown[]) => void

/** The address of a process's own machine. */
export const LOOPBACK = '127.0.0.1'

/** The address of a host. Other names than `localhost` are their own address, which the simulated network resolves. */
export const addressOfHost = (name: string): string => (name === 'localhost' ? LOOPBACK : name)

/** The version of IP for a host. */
export const familyOf = (name: string): 4 | 6 => (name.includes(':') ? 6 : 4)

/** One end of a connection. */
export interface Endpoint {
  readonly host?: string
  readonly port?: number | string
  /** The path of a Unix socket. */
  readonly path?: string
}

/** The first function among some arguments. */
export const functionIn = (given: readonly unknown[]): Listener | undefined =>
  given.find((each): each is Listener => typeof each === 'function')

/** Parses the arguments of `connect` and `listen`: a port with or without a host, a path, or an object with them. */
export const endpointOf = ([first, second]: readonly unknown[]): Endpoint => {
  if (typeof first === 'object' && first !== null) return first
  if (typeof first === 'string' && Number.isNaN(Number(first))) return { path: first }
  return { port: first as number, ...(typeof second === 'string' ? { host: second } : {}) }
}
