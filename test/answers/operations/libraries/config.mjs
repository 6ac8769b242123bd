/** The addresses of the servers. */

export const {
  DATABASE_URL = 'postgres://app@postgres/app',
  REDIS_URL = 'redis://redis',
  REDLOCK_URLS = 'redis://redis-1,redis://redis-2,redis://redis-3',
  SEARCH_URL = 'http://search',
} = process.env
