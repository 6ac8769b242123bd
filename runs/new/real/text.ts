/** Templates for TypeScript and JavaScript. */

/** Client libraries for Redis. */
export type LibraryName = 'ioredis' | 'redis'

/** What a lock on PostgreSQL gets, with the name of its variable. The lock connects a new client itself. */
export const DATABASE_VARIABLES = {
  'pg pool': 'pool',
  'pg client': 'client',
  'pg new client': 'client',
  knex: 'db',
} as const

export type DatabaseClient = keyof typeof DATABASE_VARIABLES

/** The client of a module. Version 4 of ioredis has another import, and version 3 of redis connects by itself. */
export type ClientLibrary = LibraryName | 'ioredis 4' | 'redis 3' | DatabaseClient

export const DATABASE_URL = `'postgres://app@postgres/app'`

/** In templates, types are enclosed in «…». JavaScript omits them. */
export const inLanguage = (text: string, typescript: boolean): string =>
  text.replace(/«([^»]*)»/g, typescript ? '$1' : '')

/** A text as a string in a template. */
export const stringLiteral = (text: string): string =>
  `'${JSON.stringify(text).slice(1, -1).replaceAll("'", "\\'").replaceAll('«', '\\xab')}'`

/** The lines of a module that create clients, and their import. */
interface Clients {
  readonly imported: string
  readonly made: string
}

const THREE = `['redis-1', 'redis-2', 'redis-3']`

const PG = `import pg from 'pg'`
const PG_CLIENT = `// A Client does not reconnect: its error ends the process, which is started again.
const client = new pg.Client(${DATABASE_URL})`

const DATABASE_CLIENTS: Readonly<Record<DatabaseClient, Clients>> = {
  'pg pool': {
    imported: PG,
    made: `const pool = new pg.Pool({ connectionString: ${DATABASE_URL} })
pool.on('error', console.error)`,
  },
  'pg client': { imported: PG, made: `${PG_CLIENT}\nvoid client.connect()` },
  'pg new client': { imported: PG, made: PG_CLIENT },
  knex: {
    imported: `import knex from 'knex'`,
    made: `const db = knex({ client: 'pg', connection: ${DATABASE_URL} })`,
  },
}

const isForDatabase = (library: ClientLibrary): library is DatabaseClient =>
  library in DATABASE_CLIENTS

/** Clients for one simulated server or for three. */
export const clientsOf = (library: ClientLibrary, how: 'one' | 'several'): Clients => {
  if (isForDatabase(library)) return DATABASE_CLIENTS[library]
  if (library === 'ioredis' || library === 'ioredis 4') {
    return {
      imported: `import ${library === 'ioredis' ? '{ Redis }' : 'Redis'} from 'ioredis'`,
      made:
        how === 'one'
          ? `const redis = new Redis('redis://redis')`
          : `const clients = ${THREE}.map((host) => new Redis({ host }))`,
    }
  }
  const isOld = library === 'redis 3'
  return {
    imported: `import { createClient } from 'redis'`,
    made:
      how === 'one'
        ? `const redis = createClient({ url: 'redis://redis' })
redis.on('error', console.error)${isOld ? '' : '\nvoid redis.connect()'}`
        : `const clients = ${THREE}.map((host) => createClient({ url: \`redis://\${host}\` }))
for (const client of clients) {
  client.on('error', console.error)${isOld ? '' : '\n  void client.connect()'}
}`,
  }
}
