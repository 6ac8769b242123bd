/** What is trapped only while a user's module is in the process: whatever Node's own modules export, the environment, and the locale. */

import childProcess from 'node:child_process'
import nodeCrypto from 'node:crypto'
import dgram from 'node:dgram'
import dns from 'node:dns'
import fs from 'node:fs'
import http from 'node:http'
import http2 from 'node:http2'
import https from 'node:https'
import net from 'node:net'
import os from 'node:os'
import timers from 'node:timers'
import timersPromises from 'node:timers/promises'
import tls from 'node:tls'
import workerThreads from 'node:worker_threads'
import { CLOCK, PARAMETERS, SERVICES, SLEEP, STREAMS, TIMERS, trapsOf } from './trap-table.ts'
import type { Group, Trap } from './trap-table.ts'

const PLAIN = '`<` and `>`, or plain string code'

const keysOf = (owner: object): readonly string[] =>
  Object.keys(owner).filter((key) => typeof Reflect.get(owner, key) === 'function')

const READS =
  /^(?:access|exists|glob|l?stat|statfs|open|opendir|openAsBlob|readdir|readFile|readlink|realpath|createReadStream|watch|watchFile|mkdtemp)(?:Sync)?$/

const CONNECTS = ['request', 'get', 'connect', 'createConnection', 'createSocket']

// What Node's modules export is set for good only: named imports do not see a change that lasts for one run.
const MODULES: readonly Group[] = [
  {
    owner: nodeCrypto,
    prefix: 'crypto.',
    keys: keysOf(nodeCrypto).filter((key) => /^(?:random|getRandom|generateKey)/.test(key)),
    instead: STREAMS,
  },
  { owner: timers, prefix: '', keys: TIMERS, instead: SLEEP },
  { owner: timersPromises, prefix: 'timers/promises.', keys: TIMERS, instead: SLEEP },
  { owner: os, prefix: 'os.', keys: keysOf(os), instead: PARAMETERS },
  {
    owner: fs,
    prefix: 'fs.',
    keys: keysOf(fs).filter((key) => READS.test(key)),
    instead: PARAMETERS,
  },
  {
    owner: fs.promises,
    prefix: 'fs.promises.',
    keys: keysOf(fs.promises).filter((key) => READS.test(key)),
    instead: PARAMETERS,
  },
  { owner: childProcess, prefix: 'child_process.', keys: keysOf(childProcess), instead: SERVICES },
  { owner: http, prefix: 'http.', keys: CONNECTS, instead: SERVICES },
  { owner: https, prefix: 'https.', keys: CONNECTS, instead: SERVICES },
  { owner: http2, prefix: 'http2.', keys: CONNECTS, instead: SERVICES },
  { owner: net, prefix: 'net.', keys: [...CONNECTS, 'Socket'], instead: SERVICES },
  { owner: tls, prefix: 'tls.', keys: CONNECTS, instead: SERVICES },
  { owner: dgram, prefix: 'dgram.', keys: CONNECTS, instead: SERVICES },
  {
    owner: dns,
    prefix: 'dns.',
    keys: ['lookup', 'resolve', 'resolve4', 'resolve6'],
    instead: SERVICES,
  },
  {
    owner: workerThreads,
    prefix: 'worker_threads.',
    keys: ['Worker'],
    instead: '`yield* spawn(name, process)`',
  },
]

const LOCALE = {
  because: 'depends on the language of the machine',
  instead: PLAIN,
  isLasting: true,
}

const LASTING: readonly Group[] = [
  ...MODULES.map((group) => ({ ...group, isLasting: true })),
  {
    owner: process,
    prefix: 'process.',
    keys: ['env', 'pid', 'ppid', 'argv', 'title'],
    instead: PARAMETERS,
    isValue: true,
    isLasting: true,
  },
  {
    owner: performance,
    prefix: 'performance.',
    keys: ['timeOrigin'],
    instead: CLOCK,
    isValue: true,
    isLasting: true,
  },
  {
    owner: String.prototype,
    prefix: 'String.prototype.',
    keys: ['localeCompare', 'toLocaleLowerCase', 'toLocaleUpperCase'],
    ...LOCALE,
  },
  { owner: Number.prototype, prefix: 'Number.prototype.', keys: ['toLocaleString'], ...LOCALE },
  { owner: BigInt.prototype, prefix: 'BigInt.prototype.', keys: ['toLocaleString'], ...LOCALE },
  { owner: Array.prototype, prefix: 'Array.prototype.', keys: ['toLocaleString'], ...LOCALE },
  {
    owner: Date.prototype,
    prefix: 'Date.prototype.',
    keys: ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString', 'getTimezoneOffset'],
    ...LOCALE,
  },
  {
    owner: Intl,
    prefix: 'Intl.',
    keys: Object.getOwnPropertyNames(Intl).filter((key) => /^[A-Z]/.test(key)),
    ...LOCALE,
  },
]

/** The traps that are only set for good. Setting them for each run would cost more than it finds. */
export const LASTING_TRAPS: readonly Trap[] = trapsOf(LASTING)
