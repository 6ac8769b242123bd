/** The protocol of Sentinel for client libraries: it names the leader, and notifies clients of a new one. */

import { ok, refused } from '../../../kernel/reply.ts'
import type { Reply } from '../../../kernel/reply.ts'
import type { Directory, Line, Memory, Wire } from '../../../services/machine.ts'
import { matcherOf } from '../../../services/redis/glob.ts'
import { patternOf } from '../../../services/redis/publish.ts'
import { unknownCommand, wrongNumber } from '../forms/known-commands.ts'
import { notModelled, PONG } from '../../../services/redis/refusals.ts'
import type { RedisRequest } from '../../../services/redis/requests.ts'
import type { SessionView } from '../../../services/redis/sessions.ts'
import { wrong } from './commands.ts'
import { Conversation } from './conversation.ts'
import type { Understand } from './conversation.ts'
import { fields, list, plain } from './resp.ts'
import type { Version } from './resp.ts'

const FIRST_PORT = 26_379
const PORTS = 100

/** Whether a port is one of those on which Sentinels listen. */
export const isSentinelPort = (port: number): boolean =>
  port >= FIRST_PORT && port < FIRST_PORT + PORTS

const PORT = '6379'

/** Sentinel's description of one server, as far as clients read it. */
const describe = (name: string, ip: string, flags: string): readonly string[] => [
  ...['name', name, 'ip', ip, 'port', PORT, 'flags', flags],
]

const replicasIn = ({ servers, leader }: Directory): readonly string[] =>
  servers.filter((_, index) => index !== leader)

type WriteDirectory = (directory: Directory, version: Version, group: string) => string

const replicas: WriteDirectory = (directory, version) =>
  list(fields)(
    replicasIn(directory).map((ip) => describe(`${ip}:${PORT}`, ip, 'slave')),
    version,
  )

/** SENTINEL, by its subcommand. Any name is accepted for the group. */
const WRITES: ReadonlyMap<string, WriteDirectory> = new Map<string, WriteDirectory>([
  [
    'get-master-addr-by-name',
    ({ servers, leader }, version) => plain([servers[leader], PORT], version),
  ],
  [
    'master',
    ({ servers, leader }, version, group) =>
      fields(describe(group, `${servers[leader]}`, 'master'), version),
  ],
  ['replicas', replicas],
  ['slaves', replicas],
  // The other Sentinels that it knows: clients add them to their own list.
  ['sentinels', (_, version) => plain([], version)],
])

/** Commands of Sentinel that locksim does not model. */
const MISSING = ['acl', 'command', 'info', 'monitor', 'publish', 'role', 'shutdown']

/** The names that each process uses for the group of servers: Sentinel publishes under them. */
const GROUPS = Symbol('groups of Sentinel')

const groupsIn = (memory: Memory): Set<string> => {
  const known = (memory.get(GROUPS) as Set<string> | undefined) ?? new Set()
  memory.set(GROUPS, known)
  return known
}

const understand =
  (groups: Set<string>): Understand =>
  (name, words) => {
    if (MISSING.includes(name)) return notModelled(`${name.toUpperCase()} of Sentinel`)
    if (name !== 'sentinel') return wrong(name, unknownCommand(words), true)
    const [, subcommand = '', group] = words
    const about = subcommand.toLowerCase()
    const write = WRITES.get(about)
    if (write === undefined) return notModelled(`SENTINEL ${subcommand.toUpperCase()}`)
    if (group === undefined) return wrong(name, wrongNumber(`sentinel|${about}`), true)
    groups.add(group)
    return {
      request: { op: 'session', about: 'sentinel' },
      write: (value, version) => write(value as Directory, version, group),
    }
  }

/** The messages that Sentinel publishes after a failover (sentinel.c, sentinelFailoverSwitchToPromotedSlave). */
const eventsOf = (
  directory: Directory,
  groups: ReadonlySet<string>,
): readonly (readonly [string, string])[] => {
  const { servers, leader, formerLeader } = directory
  const [before, now] = [servers[formerLeader], servers[leader]]
  return [...groups].flatMap((group) => [
    ['+switch-master', `${group} ${before} ${PORT} ${now} ${PORT}`] as const,
    ...replicasIn(directory).map(
      (name) =>
        ['+slave', `slave ${name}:${PORT} ${name} ${PORT} @ ${group} ${now} ${PORT}`] as const,
    ),
  ])
}

/** The answers of Sentinel, from the data of the directory. */
const answerOf = (body: RedisRequest, directory: Directory): Reply<unknown> => {
  if (body.op === 'wrong') return refused(body.error)
  if (body.op === 'ping') return PONG
  const view: SessionView = {
    id: 1,
    name: '',
    database: 0,
    role: 'master',
    notifications: '',
    all: [],
  }
  return ok({ ...view, ...directory })
}

/** The connection to a directory, with the interface of a connection to a server. */
const toDirectory = (line: Line, groups: ReadonlySet<string>): Line => ({
  memory: line.memory,
  say: (bytes) => line.say(bytes),
  hangUp: () => line.hangUp(),
  giveUp: (why) => line.giveUp(why),
  ask: (body, done) =>
    line.ask(body, (reply) =>
      done(reply.ok ? answerOf(body as RedisRequest, reply.value as Directory) : reply),
    ),
  hear(mailbox, heard) {
    const pattern = patternOf(mailbox)
    const matches = matcherOf(pattern ?? mailbox)
    line.hear(mailbox, (directory) => {
      for (const [channel, message] of eventsOf(directory as Directory, groups)) {
        if (pattern === undefined && channel === mailbox) heard(message)
        if (pattern !== undefined && matches(channel)) heard({ channel, message })
      }
    })
  },
})

export const sentinelWire: Wire = {
  toDirectory: true,
  open(line) {
    const groups = groupsIn(line.memory)
    const conversation = new Conversation(toDirectory(line, groups), understand(groups))
    return (bytes) => conversation.take(bytes)
  },
}
