/** Commands about the connection that sends them: HELLO, CLIENT, SELECT and the like. */

import { maxMemoryOf } from '../../../services/redis/eviction.ts'
import { database } from '../forms/forms.ts'
import { isAppendOnly } from '../../../services/redis/persistence.ts'
import type { SessionRequest } from '../../../services/redis/requests.ts'
import type { SessionView } from '../../../services/redis/sessions.ts'
import type { RedisOptions, Session } from '../../../services/redis/state.ts'
import { refuse } from '../forms/words.ts'
import type { Asked } from './commands.ts'
import type { Words } from './reader.ts'
import { bulk, fields, plain, status, verbatim } from './resp.ts'
import type { Version, Write } from './resp.ts'
import { notModelled } from '../../../services/redis/refusals.ts'

/** Changes settings of the connection, and formats the state of the server. */
const tell = (
  about: string,
  write: (view: SessionView, version: Version) => string,
  change: Omit<SessionRequest, 'op' | 'about'> = {},
): Asked => ({
  request: { op: 'session', about, ...change },
  write: (value, version) => write(value as SessionView, version),
})

const done: Write = () => status('OK')

const checkName = (name: string, what = 'Client names'): string =>
  /^[!-~]*$/.test(name)
    ? name
    : refuse(`ERR ${what} cannot contain spaces, newlines or special characters.`)

/** A line of CLIENT LIST. */
const lineOf = ({ id, name, database: number }: Session, version: Version): string =>
  `id=${id} name=${name} db=${number} user=default resp=${version}\n`

const client = (words: Words): Asked => {
  const [word = '', value = ''] = words
  const name = word.toLowerCase()
  const about = `client ${name}`
  switch (name) {
    case 'id':
      return tell(about, ({ id }, version) => plain(id, version))
    case 'getname':
      return tell(about, (view, version) => plain(view.name === '' ? null : view.name, version))
    case 'setname':
      return tell(about, done, { name: checkName(value) })
    case 'info':
      return tell(about, (view, version) => verbatim(lineOf(view, version), version))
    case 'list':
      if (words.length > 1) return notModelled('CLIENT LIST with options')
      return tell(about, ({ all }, version) =>
        verbatim(all.map((each) => lineOf(each, version)).join(''), version),
      )
    case 'setinfo':
      if (!/^lib-(?:name|ver)$/i.test(value)) refuse(`ERR Unrecognized option '${value}'`)
      checkName(`${words[2]}`, value)
      return tell(about, done)
    case 'no-touch':
    case 'no-evict':
      return /^o(?:n|ff)$/i.test(value) ? tell(about, done) : refuse('ERR syntax error')
    default:
      return notModelled(`CLIENT ${name.toUpperCase()}`)
  }
}

/** The requested protocol version of HELLO, and the name of the connection. */
export interface Greeting {
  readonly version: Version | undefined
  readonly name: string | undefined
}

/** Parses the arguments of HELLO. Any password is accepted. */
export const greetingIn = ([word, ...options]: Words): Greeting => {
  if (word === undefined) return { version: undefined, name: undefined }
  if (!/^-?\d+$/.test(word)) refuse('ERR Protocol version is not an integer or out of range')
  const version = Number(word)
  if (version !== 2 && version !== 3) return refuse('NOPROTO unsupported protocol version')
  let name: string | undefined
  for (let at = 0; at < options.length;) {
    const option = `${options[at]}`
    if (/^auth$/i.test(option) && at + 2 < options.length) at += 3
    else if (/^setname$/i.test(option) && at + 1 < options.length) {
      name = checkName(`${options[at + 1]}`)
      at += 2
    } else refuse(`ERR Syntax error in HELLO option '${option}'`)
  }
  return { version, name }
}

/** HELLO. `agreed` is called with the protocol version that is used from its answer on. */
export const hello = ({ name, version }: Greeting, agreed: (version: Version) => void): Asked =>
  tell(
    'hello',
    ({ id, role }, current) => {
      const spoken = version ?? current
      agreed(spoken)
      const about = ['server', 'redis', 'version', '7.0.15', 'proto', spoken, 'id', id]
      return fields([...about, 'mode', 'standalone', 'role', role, 'modules', []], spoken)
    },
    name === undefined ? {} : { name },
  )

const NOTIFICATIONS = 'notify-keyspace-events'

/** The parameters of redis.conf that client libraries read. */
export const CONFIGURATION: Readonly<
  Record<string, (options: RedisOptions, view: SessionView) => string | number>
> = {
  appendfsync: ({ persistence }) => (persistence === 'always' ? persistence : 'everysec'),
  appendonly: (options) => (isAppendOnly(options) ? 'yes' : 'no'),
  'cluster-enabled': () => 'no',
  databases: () => 16,
  maxmemory: ({ eviction }) => maxMemoryOf(eviction),
  'maxmemory-policy': ({ eviction }) => eviction,
  'min-replicas-max-lag': ({ minReplicasMaxLagMs }) => Math.ceil(minReplicasMaxLagMs / 1_000),
  'min-replicas-to-write': ({ minReplicasToWrite }) => minReplicasToWrite,
  [NOTIFICATIONS]: (_, { notifications }) => notifications,
  'replica-read-only': () => 'yes',
  save: ({ persistence, snapshotMs }) =>
    persistence === 'snapshots' ? `${Math.ceil(snapshotMs / 1_000)} 1` : '',
  timeout: () => 0,
}

const EVENT_CLASSES = 'g$lshzxetd'

/** The flags of CONFIG SET notify-keyspace-events, as CONFIG GET shows them. */
const notificationsIn = (text: string): string => {
  if (/^[Ag$lshzxeKEtmdnocaSTIV]*$/.test(text) && /[ocaSTIV]/.test(text))
    notModelled(`${NOTIFICATIONS} ${text}`)
  if (/[^Ag$lshzxeKEtmdn]/.test(text)) {
    refuse(
      `ERR CONFIG SET failed (possibly related to argument '${NOTIFICATIONS}') - ` +
        "Invalid event class character. Use 'Ag$lshzxeKEtmdn'.",
    )
  }
  const only = (flags: string): string =>
    Array.from(flags)
      .filter((flag) => text.includes(flag))
      .join('')
  const classes = text.includes('A') ? EVENT_CLASSES : only(EVENT_CLASSES)
  return (classes === EVENT_CLASSES ? 'A' : classes) + only('KEm')
}

const configSet = ([name = '', value = '', ...others]: Words): Asked => {
  if (others.length % 2 !== 0) refuse('ERR syntax error')
  if (others.length > 0 || name.toLowerCase() !== NOTIFICATIONS) notModelled(`CONFIG SET ${name}`)
  return tell('config set', done, { notifications: notificationsIn(value) })
}

const valuesOf = (names: Words, options: RedisOptions, view: SessionView): Words =>
  [...new Set(names)].flatMap((name) => [
    name,
    `${CONFIGURATION[name.toLowerCase()]?.(options, view)}`,
  ])

const config = ([command = '', ...names]: Words): Asked => {
  if (command.toLowerCase() === 'set') return configSet(names)
  if (command.toLowerCase() !== 'get') return notModelled(`CONFIG ${command.toUpperCase()}`)
  const asked = names.map((name) => name.toLowerCase())
  const missing = asked.find((name) => !Object.hasOwn(CONFIGURATION, name))
  if (missing !== undefined) notModelled(`CONFIG GET ${missing}`)
  return tell('config get', (view, version) =>
    fields(view.options === undefined ? [] : valuesOf(names, view.options, view), version),
  )
}

const NO_CLUSTER = 'ERR This instance has cluster support disabled'

/** Commands that concern only their connection and do not change its protocol. */
export const SESSION_COMMANDS: Readonly<Record<string, (words: Words) => Asked>> = {
  client,
  config,
  // Any password is accepted.
  auth: (words) => (words.length > 2 ? refuse('ERR syntax error') : tell('auth', done)),
  echo: ([text = '']) => tell('echo', () => bulk(text)),
  select: ([word = '']) => tell('select', done, { database: database(word) }),
  readonly: () => refuse(NO_CLUSTER),
  readwrite: () => refuse(NO_CLUSTER),
  asking: () => refuse(NO_CLUSTER),
}
