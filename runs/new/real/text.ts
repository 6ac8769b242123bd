/** Templates for TypeScript and JavaScript. */

/** Client libraries for Redis. */
export type LibraryName = 'ioredis' | 'redis'

/** The same; version 4 of ioredis has another import, and version 3 of redis connects by itself. */
export type ClientLibrary = LibraryName | 'ioredis 4' | 'redis 3'

/** In templates, types are enclosed in «…». JavaScript omits them. */
export const inLanguage = (text: string, typescript: boolean): string =>
  text.replace(/«([^»]*)»/g, typescript ? '$1' : '')

/** The lines of a module that create clients, and their import. */
interface Clients {
  readonly imported: string
  readonly made: string
}

const THREE = `['redis-1', 'redis-2', 'redis-3']`

/** Clients for one simulated server or for three. */
export const clientsOf = (library: ClientLibrary, how: 'one' | 'several'): Clients => {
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
