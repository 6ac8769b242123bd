/** The settings in the URL of a datasource, with the defaults of Prisma's native driver (quaint, 6.19). */

import { EngineError } from './errors.ts'

/** Prisma's default is twice the number of cores plus one. This is the pool of a machine with four. */
const CONNECTION_LIMIT = 9

/** Times are in ms, and infinite if they are turned off. */
export interface Datasource {
  readonly host: string
  readonly port: number
  readonly schema: string
  /** The parameters of the startup message. */
  readonly session: Readonly<Record<string, string>>
  readonly connectionLimit: number
  readonly connectMs: number
  readonly poolMs: number
  readonly socketMs: number
  readonly idleMs: number
  readonly lifetimeMs: number
}

export const datasourceAt = (address: string): Datasource => {
  if (!/^postgres(?:ql)?:\/\//.test(address) || !URL.canParse(address))
    throw new EngineError(
      'P1013',
      'The provided database string is invalid. It must be a URL that starts with `postgresql://` or `postgres://`.',
    )
  const { hostname, port, username, pathname, searchParams } = new URL(address)
  const msOf = (name: string, seconds = 0): number =>
    Number(searchParams.get(name) ?? seconds) * 1_000 || Infinity
  const schema = searchParams.get('schema') ?? 'public'
  return {
    host: searchParams.get('host') ?? (hostname || 'localhost'),
    port: Number(port || 5432),
    schema,
    session: {
      user: decodeURIComponent(username),
      database: decodeURIComponent(pathname.slice(1)) || 'postgres',
      ...(schema !== 'public' && { search_path: `"${schema}"` }),
      ...Object.fromEntries(
        [...searchParams].filter(([name]) => name === 'options' || name === 'application_name'),
      ),
    },
    connectionLimit: Number(searchParams.get('connection_limit')) || CONNECTION_LIMIT,
    connectMs: msOf('connect_timeout', 5),
    poolMs: msOf('pool_timeout', 10),
    socketMs: msOf('socket_timeout'),
    idleMs: msOf('max_idle_connection_lifetime', 300),
    lifetimeMs: msOf('max_connection_lifetime'),
  }
}
