/** The settings of a session (manual, runtime-config-client): SET, RESET and SHOW. */

import { startTransactionTimeout } from '../../../services/sql/transactions.ts'
import type { Session } from '../../../services/sql/memory.ts'
import { isolationOf, timeoutsOf } from '../../../services/sql/options.ts'
import type { Running, Variables } from './backend.ts'
import { raise, unmodelled } from './errors.ts'
import { SERVER_VERSION } from '../../../services/sql/client-requests.ts'
import {
  amountIn,
  duration,
  fixed,
  flag,
  memory,
  MS,
  oneOf,
  only,
  SECONDS,
  whole,
} from './setting-kinds.ts'
import type { Setting } from './setting-kinds.ts'
import { zoneSettingIn } from './values/time-input.ts'

const ANY = /^/

const isolation = (byDefault: Setting['byDefault']): Setting => ({
  ...oneOf('read committed', 'read uncommitted', 'repeatable read', 'serializable'),
  byDefault,
})

/** These are about speed, the log of the server, or things that end the run when they are used: procedures, XML, policies. */
const WITHOUT_EFFECT: Readonly<Record<string, Setting>> = {
  check_function_bodies: flag(() => 'on'),
  row_security: flag(() => 'on'),
  xmloption: oneOf('content', 'document'),
  escape_string_warning: flag(() => 'on'),
  default_toast_compression: oneOf('pglz', 'lz4'),
  work_mem: memory('4MB'),
  maintenance_work_mem: memory('64MB'),
  jit: flag(() => 'on'),
  max_parallel_workers_per_gather: whole(2),
  plan_cache_mode: oneOf('auto', 'force_generic_plan', 'force_custom_plan'),
  log_lock_waits: flag(() => 'off'),
  log_min_duration_statement: duration(() => -1, -1),
  log_statement: oneOf('none', 'ddl', 'mod', 'all'),
}

const serverTimeouts = ({ state }: Running) => timeoutsOf(state.options)

const SETTINGS: Readonly<Record<string, Setting>> = {
  lock_timeout: duration((running) => serverTimeouts(running).lockMs),
  deadlock_timeout: duration((running) => serverTimeouts(running).deadlockMs, 1),
  idle_in_transaction_session_timeout: duration(
    (running) => serverTimeouts(running).idleInTransactionMs,
  ),
  idle_session_timeout: duration(() => 0),
  statement_timeout: duration(() => 0),
  transaction_timeout: duration(() => 0),
  client_connection_check_interval: duration(() => 0),
  tcp_keepalives_idle: whole(0, SECONDS),
  tcp_keepalives_interval: whole(0, SECONDS),
  tcp_keepalives_count: whole(0),
  tcp_user_timeout: whole(0, MS),
  default_transaction_isolation: isolation(({ state }) => isolationOf(state.options)),
  transaction_isolation: isolation((running) =>
    settingOf(running, 'default_transaction_isolation'),
  ),
  default_transaction_read_only: flag(() => 'off'),
  transaction_read_only: flag((running) =>
    running.state.role === 'replica' ? 'on' : settingOf(running, 'default_transaction_read_only'),
  ),
  search_path: only('"$user", public', ANY),
  application_name: only('', ANY),
  client_min_messages: only('notice', /^(?:notice|warning|error)$/i),
  client_encoding: only('UTF8', /^'?utf-?8'?$/i),
  timezone: { byDefault: () => 'UTC', read: zoneSettingIn },
  datestyle: only('ISO, MDY', /^iso\b/i),
  intervalstyle: only('postgres', /^postgres$/i),
  extra_float_digits: only('1', /^[1-3]$/),
  standard_conforming_strings: only('on', /^(?:on|true)$/i),
  synchronous_commit: oneOf('on', 'off', 'local', 'remote_write', 'remote_apply'),
  bytea_output: only('hex', /^hex$/),
  default_tablespace: only('', /^(?:pg_default)?$/),
  default_table_access_method: only('heap', /^heap$/),
  default_with_oids: only('off', /^(?:off|false)$/i),
  session_replication_role: only('origin', /^(?:origin|local)$/),
  server_version: fixed(() => SERVER_VERSION),
  server_version_num: fixed(() => SERVER_VERSION.replace('.', '00')),
  server_encoding: fixed(() => 'UTF8'),
  integer_datetimes: fixed(() => 'on'),
  max_identifier_length: fixed(() => '63'),
  in_hot_standby: fixed(({ state }) => (state.role === 'replica' ? 'on' : 'off')),
  max_connections: fixed(
    ({ state }) => String(state.options.maxConnections),
    ' without restarting the server',
  ),
  ...WITHOUT_EFFECT,
}

/** The settings that belong to one transaction. Each has a default for the next ones. */
const isMode = (name: string): boolean =>
  name === 'transaction_isolation' || name === 'transaction_read_only'

/** Names with a dot belong to the application. */
const definitionOf = (name: string): Setting => {
  if (name.includes('.')) return only('', ANY)
  return Object.hasOwn(SETTINGS, name)
    ? (SETTINGS[name] as Setting)
    : unmodelled(`the setting ${name}`)
}

const ownSetting = (
  { backend: { revocable, initial } }: Running,
  name: string,
): string | undefined => revocable.local[name] ?? revocable.settings[name] ?? initial[name]

/** Whether it is a setting of the application that the session has never set. */
export const isUnknownSetting = ({ backend }: Running, name: string): boolean =>
  name.includes('.') && !backend.namedSettings.has(name) && backend.initial[name] === undefined

/** The current value of a setting. */
export const settingOf = (running: Running, name: string): string =>
  isUnknownSetting(running, name)
    ? raise('42704', `unrecognized configuration parameter "${name}"`)
    : (ownSetting(running, name) ?? definitionOf(name).byDefault(running))

/** A timeout that the session has set, in ms; Infinity if it has turned it off. */
export const timeoutMsOf = (running: Running, name: string): number | undefined => {
  const text = ownSetting(running, name)
  return text === undefined ? undefined : amountIn(text, MS) || Infinity
}

/** The defaults of Linux: 7,200 s until the first probe, then 9 probes, 75 s apart. */
const KEEPALIVE = { idle: 7_200, interval: 75, count: 9 }

/** tcp_user_timeout replaces the number of probes, but not the time until the first one (tcp(7)). */
const applyKeepalive = (running: Running): void => {
  const [idle, interval, count] = Object.keys(KEEPALIVE).map((part) =>
    Number(settingOf(running, `tcp_keepalives_${part}`)),
  )
  const userMs = Number(settingOf(running, 'tcp_user_timeout')) || undefined
  const idleMs = (idle || KEEPALIVE.idle) * 1_000
  const intervalMs = (interval || KEEPALIVE.interval) * 1_000
  const probes =
    userMs === undefined
      ? count || KEEPALIVE.count
      : Math.max(1, Math.ceil((userMs - idleMs) / intervalMs))
  const afterMs = idle || interval || count || userMs ? idleMs + probes * intervalMs : undefined
  running.state.out.keepAlive?.(running.session.connection, afterMs, userMs)
}

/** Passes the settings to the parts of the server that use them. */
export const applySettings = (running: Running): void => {
  const { state, session } = running
  const server = serverTimeouts(running)
  session.timeouts = {
    lockMs: timeoutMsOf(running, 'lock_timeout') ?? server.lockMs,
    deadlockMs: timeoutMsOf(running, 'deadlock_timeout') ?? server.deadlockMs,
    idleInTransactionMs:
      timeoutMsOf(running, 'idle_in_transaction_session_timeout') ?? server.idleInTransactionMs,
    idleMs: timeoutMsOf(running, 'idle_session_timeout') ?? server.idleMs,
    transactionMs: timeoutMsOf(running, 'transaction_timeout') ?? server.transactionMs,
    clientCheckMs: timeoutMsOf(running, 'client_connection_check_interval') ?? server.clientCheckMs,
  }
  session.synchronousCommit = settingOf(
    running,
    'synchronous_commit',
  ) as Session['synchronousCommit']
  // A transaction that has a deadline keeps it (postgres.c, assign_transaction_timeout).
  const { transactionMs } = session.timeouts
  if (
    session.transaction === 'open' &&
    [transactionMs, session.transactionEndMs].includes(Infinity)
  ) {
    startTransactionTimeout(state, session)
  }
  // Behind a pooler the keepalive of the server watches only the pooler.
  if (state.pool === undefined) applyKeepalive(running)
}

const checkTransactionMode = (running: Running, name: string, value: string): void => {
  const { backend, state } = running
  if (value === settingOf(running, name)) return
  const isInner = backend.savepoints.length > 0
  if (name === 'transaction_isolation') {
    const start = 'SET TRANSACTION ISOLATION LEVEL must'
    if (backend.hasRead) raise('25001', `${start} be called before any query`)
    if (isInner) raise('25001', `${start} not be called in a subtransaction`)
  } else if (value === 'off') {
    if (isInner)
      raise('25001', 'cannot set transaction read-write mode inside a read-only transaction')
    if (backend.hasRead) raise('25001', 'transaction read-write mode must be set before any query')
    if (state.role === 'replica')
      raise('0A000', 'cannot set transaction read-write mode during recovery')
  }
}

const without = (variables: Variables, name: string): Variables =>
  Object.fromEntries(Object.entries(variables).filter(([each]) => each !== name))

/** SET and SET LOCAL; RESET if there is no text. */
export const setVariable = (
  running: Running,
  given: string,
  text: string | undefined,
  isLocal: boolean,
): void => {
  const { backend } = running
  const name = given.toLowerCase()
  const definition = definitionOf(name)
  const value =
    text === undefined
      ? (backend.initial[name] ?? definition.byDefault(running))
      : definition.read(text, name)
  backend.namedSettings.add(name)
  const isOfTransaction = isMode(name)
  if (isOfTransaction) checkTransactionMode(running, name, value)
  let { settings, local } = backend.revocable
  // A new default does not change the transaction that is open.
  const mode = /^default_(transaction_.*)/.exec(name)?.[1]
  if (mode !== undefined) local = { ...local, [mode]: settingOf(running, mode) }
  if (isLocal || isOfTransaction) local = { ...local, [name]: value }
  else {
    settings = { ...settings, [name]: value }
    local = without(local, name)
  }
  backend.revocable = { ...backend.revocable, settings, local }
  applySettings(running)
}

/** RESET ALL. */
export const resetVariables = (running: Running): void => {
  const { settings, local } = running.backend.revocable
  for (const name of Object.keys({ ...settings, ...local })) {
    if (!isMode(name)) setVariable(running, name, undefined, false)
  }
}

/** Takes the settings with which a client connects. */
export const setInitial = (running: Running, settings: Variables): void => {
  const entries = Object.entries(settings).map(
    ([name, text]) => [name, definitionOf(name).read(text, name)] as const,
  )
  running.backend.initial = Object.fromEntries(entries)
  applySettings(running)
}
