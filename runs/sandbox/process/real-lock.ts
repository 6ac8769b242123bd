/** A lock from real code: a module with an async `acquire` and `release`, which runs unmodified in simulated processes. */

import { basename, dirname } from 'node:path'
import { defineAlgorithm } from '#algorithms'
import type { AnyGrant, AnyLock, Client, Grant } from '#algorithms'
import { inMs } from '#checkers'
import { majorityOf, note, receive, services, spawn } from '#sim'
import type { Machine, Mailbox, Origin, Process, ServerView, ServiceViews } from '#sim'
import {
  majorityOwners,
  ownersOf,
  quorumOwners,
  writerOf,
} from '../../../algorithms/redis-holders.ts'
import { EPOCH_MS, Life } from './life.ts'
import { namedExports } from './module.ts'
import type { RealModule } from './module.ts'
import { theRealm } from './realm.ts'
import type { Service } from './send-http.ts'

/** What is known of the code, from the settings of its module or by observation. */
export interface RealLock {
  readonly name: string
  /** The module that runs in each client. */
  readonly file: string
  /** The export that is the lock, if the module has several. */
  readonly exportName: string | undefined
  /** The functions that the module exports. */
  readonly functions: RealModule['functions']
  /** The hosts that it connects to, e.g. `redis-1:6379`, in the order of the servers. */
  readonly endpoints: readonly string[]
  /** Number of servers with the key, which come first. The code may use other servers, too, for example as a cache. */
  readonly voters: number
  /** How long the lock stays granted without a sign of life from its holder. */
  readonly leaseMs: number
  /** Whether it renews its lease. */
  readonly renews: boolean
  /** The key that is the lock. */
  readonly key: string
  /** The field that is the lock, if the key is a hash with other fields. */
  readonly field: string | undefined
  /** Whether the name of the key changes over time: all keys that differ only in their numbers are the lock. */
  readonly hasManyKeys: boolean
  /** Whether clients on the same machine share a process. */
  readonly sharesProcess: boolean
  readonly claims: AnyLock['claims']
  readonly observedWork?: AnyLock['observedWork']
}

interface Held extends Grant {
  readonly value: unknown
}
interface Answer {
  readonly ok: boolean
  readonly value: unknown
  /** Token and validity of a grant, from the module. */
  readonly grant: Grant
}

type Callable = (...given: readonly unknown[]) => unknown

type Exports = Readonly<Partial<Record<string, Callable>>> & {
  readonly services?: Readonly<Record<string, Service>>
}

/** A process in which the module runs, for all clients in it. */
interface Program {
  readonly life: Life
  exports: Exports
}

/** One client of a program. */
interface Session {
  readonly program: Program
  readonly answers: Mailbox<Answer>
  /** Holds that the code reports as lost. */
  readonly losses: Mailbox<Loss>
}

interface Loss {
  readonly hold: string
  readonly why: string
}

type Me = Client<{ readonly redis: number }, Session>

/** Key of the program in the memory of its machine. */
const PROGRAM = Symbol('program')

/** The message of an error without its class name. */
const messageOf = (error: unknown): string =>
  String((error as Error | undefined)?.message ?? error).split('\n', 1)[0] as string

/** Gets token and validity from the module, right after the grant. */
const grantOf = ({ token, validUntil }: Exports, value: unknown): Grant => ({
  ...(token === undefined ? {} : { token: Number(token(value)) }),
  ...(validUntil === undefined ? {} : { validUntilMs: Number(validUntil(value)) - EPOCH_MS }),
})

const isGrant = (value: unknown): boolean =>
  value !== undefined && value !== null && value !== false && value !== '' && value !== 0

/** Calls a function of the module and waits for its result. */
function* ask(me: Me, name: string, given: readonly unknown[]): Process<Answer> {
  const { answers, program } = me.session
  const call: Callable = (...args) => {
    const method = program.exports[name]
    // `lost` is passed only if the function declares it: a second parameter with a default is something else.
    return method?.(...args.slice(0, name === 'acquire' ? Math.max(1, method.length) : 1))
  }
  program.life.call(me.origin(), call, given, (ok, value) => {
    const grant = name === 'acquire' && ok && isGrant(value) ? grantOf(program.exports, value) : {}
    answers.put({ ok, value, grant })
  })
  return (yield* receive(answers)) as Answer
}

/** Notifies the application of lost holds, as long as the client lives. */
function* tellLosses(me: Omit<Me, 'session'>, losses: Mailbox<Loss>): Process {
  for (;;) {
    const { hold, why } = (yield* receive(losses)) as Loss
    if (me.origin().hold === hold) yield* me.lost(why)
  }
}

/** Whether an endpoint is a directory of servers, such as Sentinel. */
export const isDirectory = (endpoint: string): boolean =>
  services.redis.wire?.(Number(endpoint.split(':').at(-1))).toDirectory === true

/**
 * Maps a host to a server. A single endpoint is the current leader, as with a virtual address. With Sentinel, hosts are the
 * names of servers.
 */
const finderOf = (endpoints: readonly string[], seen: string[] | undefined) => {
  const hasDirectory = endpoints.some(isDirectory)
  return (machine: Machine, host: string, port: number): number | undefined => {
    const endpoint = `${host}:${port}`
    if (seen !== undefined && !seen.includes(endpoint)) seen.push(endpoint)
    if (seen?.some(isDirectory) ?? hasDirectory) {
      const named = machine.directory('redis').servers.indexOf(host)
      return isDirectory(endpoint) ? 0 : named < 0 ? undefined : named
    }
    const index = (seen ?? endpoints).indexOf(endpoint)
    if (seen === undefined && endpoints.length === 1) return machine.leaderOf('redis')
    return index < 0 ? undefined : index
  }
}

/** Whether two keys differ only in their numbers, such as a date. */
const isOfKind = (key: string, other: string): boolean =>
  key.replaceAll(/\d+/g, '0') === other.replaceAll(/\d+/g, '0')

type Servers = readonly ServerView<ServiceViews['redis']>[]

/** Whether the value of a key is text, which identifies its holder. */
const isText = (servers: Servers, key: string): boolean =>
  servers.every(({ data }) => typeof (data.granted(key)?.value ?? '') === 'string')

/** Describes the observed lock in sentences. */
const stepsOf = ({
  endpoints,
  voters,
  key,
  leaseMs,
  renews,
  sharesProcess,
}: RealLock): readonly string[] => [
  `It connects to ${endpoints.join(', ')}.`,
  `The lock is the key ${key}${voters < endpoints.length ? ` on ${endpoints.slice(0, voters).join(', ')}` : ''}, which ${Number.isFinite(leaseMs) ? `expires after ${inMs(leaseMs)}` : 'never expires'}.`,
  renews ? 'It is renewed while the lock is held.' : 'It is not renewed while the lock is held.',
  ...(sharesProcess ? [] : ['Each client has its own process.']),
]

/**
 * Makes a lock for all commands.
 *
 * @param seen a list that gets the endpoints, if they are not known yet
 */
export const realLock = (lock: RealLock, seen?: string[]): AnyLock => {
  const { name, file, functions, endpoints, voters, leaseMs, renews, key, claims } = lock
  const isSingle = endpoints.length <= 1 || endpoints.some(isDirectory)
  const holdersOf = (redis: Servers, name: string): readonly Origin[] => {
    if (isSingle) return ownersOf(redis, name, writerOf(lock.field))
    const servers = voters < redis.length ? redis.slice(0, voters) : redis
    return isText(servers, name)
      ? majorityOwners(servers, name)
      : quorumOwners(servers, name, majorityOf(servers.length))
  }
  const keysOn = (redis: Servers): readonly string[] =>
    lock.hasManyKeys
      ? [...new Set(redis.flatMap(({ data }) => data.names()))].filter((name) =>
          isOfKind(name, key),
        )
      : [key]
  const writersOn = (redis: Servers): readonly Origin[] =>
    keysOn(redis)
      .flatMap((name) => redis.flatMap(({ data }) => data.peek(name) ?? []))
      .flatMap((entry) => (isSingle ? (writerOf(lock.field)(entry) ?? []) : entry.origin))
  const find = finderOf(endpoints, seen)
  const [hasToken, hasValidity] = [functions.has('token'), functions.has('validUntil')]
  return defineAlgorithm({
    name,
    summary: 'real code, run unmodified',
    steps: stepsOf(lock),
    sources: [basename(file)],
    claims,
    needs: { redis: isSingle ? 1 : endpoints.length },
    services: () => ({ redis: { epochMs: EPOCH_MS } }),
    ...(isSingle ? { scales: 'redis' } : {}),
    parameters: {},
    gives: () => ({ token: hasToken, validity: hasValidity }),
    leaseMs: () => leaseMs,
    isRealCode: true,
    sharesProcess: lock.sharesProcess,
    observedWork: lock.observedWork,
    ...(renews ? { holdMaxMs: () => Infinity } : {}),

    *open(me): Process<Session> {
      const { machine } = me
      const losses = machine.mailbox<Loss>()
      yield* spawn('losses', tellLosses(me, losses))
      const session = { answers: machine.mailbox<Answer>(), losses }
      // A repair tries this lock with another `sharesProcess`.
      const known = this.sharesProcess
        ? (machine.memory.get(PROGRAM) as Program | undefined)
        : undefined
      if (known !== undefined) return { ...session, program: known }
      const realm = theRealm()
      const life = new Life(realm, {
        name: me.name,
        machine,
        random: () => me.jitterMs(2 ** 32 - 2) / (2 ** 32 - 1),
        find: (host, port) => find(machine, host, port),
        folder: dirname(file),
        serviceOf: (host) => program.exports.services?.[host],
      })
      const program: Program = { life, exports: {} }
      machine.memory.set(PROGRAM, program)
      yield* spawn('event loop', life.run())
      // Calls of the clients are queued after it.
      life.inbox.put({
        frame: { origin: me.origin() },
        run: () => {
          const exports = realm.modules.loader().load(file)
          program.exports = namedExports(exports, lock.exportName) as Program['exports']
          // Node evaluates an ES module in a promise, so that its promises run before its ticks.
          if (realm.modules.isEsModule(file)) realm.drain(life)
        },
      })
      return { ...session, program }
    },

    *acquire(me): Process<(Held & AnyGrant) | undefined> {
      const { losses } = me.session
      const { hold } = me.origin()
      const lost = (why?: unknown): void =>
        losses.put({ hold, why: why === undefined ? 'its library said so' : messageOf(why) })
      const { ok, value, grant } = yield* ask(me, 'acquire', [me.lock, lost])
      if (!ok) yield* note(`acquire threw ${messageOf(value)}`)
      return ok && isGrant(value) ? { ...grant, value } : undefined
    },

    ...(functions.has('work')
      ? {
          *work(me: Me, { value }: Held): Process {
            const { ok, value: error } = yield* ask(me, 'work', [value])
            if (!ok) yield* note(`work threw ${messageOf(error)}`)
          },
        }
      : {}),

    *release(me, { value }) {
      const { ok, value: answer } = yield* ask(me, 'release', [value])
      if (!ok) yield* note(`release threw ${messageOf(answer)}`)
      // Many libraries return whether there was a lock to release.
      return !ok ? 'unknown' : answer === false || answer === 0 ? 'not-held' : 'ok'
    },

    holders: ({ redis }): readonly Origin[] =>
      lock.hasManyKeys
        ? keysOn(redis).flatMap((name) => holdersOf(redis, name))
        : holdersOf(redis, key),

    reassign: (me, { redis }, isHolder) =>
      me.session.program.life.jobs.claim(me.origin(), () => writersOn(redis), isHolder),
  }) as unknown as AnyLock
}
