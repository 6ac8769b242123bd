/** The pages about the clients of the services: complete, and with the answer of every request. */

import { describe, expect, it } from 'vitest'
import { services, sleep } from '#sim'
import type { Port, StubEnvironment } from '../../../sim/services/service.ts'
import { neededServices, servicePages } from './service-pages.ts'

const port: Port = {
  server: 'server',
  call: () => {
    throw new Error('no test calls a server')
  },
  connect: () => port,
  disconnect: () => sleep(0),
  channel: () => {
    throw new Error('no test opens a channel')
  },
}

const environment = { client: 'client-1', leader: () => 0 } as unknown as StubEnvironment

/** Methods that the compiler hides from a lock. */
const PRIVATE = ['constructor', 'port', 'call', 'say', 'subscriber', 'blockingCall']

/** The names of all functions that an object has at run time, its own and those of its class. */
const functionsOf = (client: object): readonly string[] => {
  const prototype = Object.getPrototypeOf(client) as object
  const names = prototype === Object.prototype ? [] : Object.getOwnPropertyNames(prototype)
  return [...Object.keys(client), ...names].filter((name) => {
    const value = (client as Readonly<Record<string, unknown>>)[name]
    return typeof value === 'function' && !PRIVATE.includes(name) && !name.includes('-')
  })
}

/** The client of each service, and the clients that it gives. */
const clients: Readonly<Record<string, readonly object[]>> = {
  consul: [services.consul.client([port], environment)],
  dynamodb: [
    services.dynamodb.client([port], environment),
    services.dynamodb.client([port], environment).table(1, 1),
  ],
  etcd: [services.etcd.client([port], environment)],
  hazelcast: [services.hazelcast.client([port], environment)],
  memcached: [
    services.memcached.client([port], environment),
    ...services.memcached.client([port], environment).servers,
  ],
  participant: services.participant.client([port], environment).all,
  redis: [
    services.redis.client([port], environment),
    services.redis.client([port], environment).primary,
  ],
  sql: [
    services.sql.client([port], environment),
    services.sql.client([port], environment).connect(),
    services.sql.client([port], environment).pool(1),
  ],
  zookeeper: [services.zookeeper.client([port], environment)],
}

const pages = servicePages()

describe.each(neededServices.map(({ name }) => name))('the page about %s', (name) => {
  const page = pages.get(`services/${name}.md`) ?? ''

  it('has every function of the client', () => {
    const names = (clients[name] ?? []).flatMap(functionsOf)
    expect(names.length).toBeGreaterThan(1)
    expect(names.filter((each) => !page.includes(`.${each}(`))).toEqual([])
  })

  it('says what every request and every function returns', () => {
    const silent = page
      .split('\n')
      .filter((line) => line.startsWith('| `yield* ') && / \| {2}\|$/.test(line))
      .map((line) => /\.(\w+)\(/.exec(line)?.[1])
    const returnsNothing = ['close', 'discard', 'disconnect', 'injectExpiration', 'orphan']
    expect(silent.filter((each) => !returnsNothing.includes(each ?? ''))).toEqual([])
  })
})
