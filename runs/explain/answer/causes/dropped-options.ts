/** droppedOptions: the code passes a condition or an expiry to SET, in a form that its client library does not send. */

import type { AnyAlgorithm } from '#algorithms'
import { HINTS } from '../../../engine/endings/hints.ts'
import type { LoggedRequest } from '../../../engine/requests/request-log.ts'
import { callTextAt } from '../code-frames.ts'
import { nameOfRequest } from './cause.ts'
import type { Cause } from './cause.ts'

interface RedisClient {
  readonly name: string
  readonly packages: readonly string[]
  /** Its form of the options, with `NX` for the condition and `PX` for the unit of the expiry. */
  readonly form: string
}

/** Every version since 4 accepts this form. */
const NODE_REDIS: RedisClient = {
  name: 'node-redis',
  packages: ['redis', '@redis/client'],
  form: '{ NX: true, PX: milliseconds }',
}
const UPSTASH: RedisClient = {
  name: '@upstash/redis',
  packages: ['@upstash/redis'],
  form: '{ nx: true, px: milliseconds }',
}
/** It drops nothing, but sends an object as the text "[object Object]". */
const IOREDIS: RedisClient = {
  name: 'ioredis',
  packages: ['ioredis', 'iovalkey'],
  form: "'PX', milliseconds, 'NX'",
}

/** An option as a string, or as a key of an object, in the spelling of any client. */
const optionIn = (code: string, names: string): string | undefined =>
  new RegExp(`['"\`](${names})['"\`]|[{,]\\s*(${names})\\s*[:,}]`, 'i')
    .exec(code)
    ?.slice(1)
    .join('')

const hasCondition = ({ verb, text }: LoggedRequest): boolean =>
  verb === 'SETNX' || / (?:NX|XX|IF\w+)\b/i.test(text)

const hasExpiry = ({ text }: LoggedRequest): boolean => / (?:[EP]X(?:AT)?|KEEPTTL)\b/i.test(text)

/** `the server received no NX and no expiry`. */
export const receivedText = (set: LoggedRequest, condition = 'NX'): string => {
  const missing = [...(hasCondition(set) ? [] : [condition]), ...(hasExpiry(set) ? [] : ['expiry'])]
  return `the server received no ${missing.join(' and no ')}`
}

const isLoaded = ({ realCode }: AnyAlgorithm, { packages }: RedisClient): boolean =>
  packages.some((one) => realCode?.notes.clients?.includes(one))

/** The form of a client, with the condition and the unit that the code has. */
const formFor = ({ form }: RedisClient, code: string): string => {
  const inSeconds = form.replace('PX', 'EX').replace('px', 'ex').replace('milli', '')
  const timed = optionIn(code, 'ex') === undefined ? form : inSeconds
  return optionIn(code, 'xx') === undefined ? timed : timed.replace('NX', 'XX').replace('nx', 'xx')
}

const hintFor = (client: RedisClient, code: string) =>
  HINTS.clientOptions(`${client.name} takes: set(key, value, ${formFor(client, code)})`)

const sentAsText = (lock: AnyAlgorithm, set: LoggedRequest, code: string): ReturnType<Cause> =>
  isLoaded(lock, IOREDIS) && /[{,]\s*(?:nx|condition)\s*:/i.test(code)
    ? {
        requests: [set],
        fact: `the server rejected ${nameOfRequest(set)}: the code has its options in an object, which ioredis sends as "[object Object]"`,
        repairs: [hintFor(IOREDIS, code)],
        excludesHints: true,
      }
    : undefined

export const droppedOptions: Cause = ({ log, own, breach, isWait }) => {
  const { algorithm: lock } = log.result
  const set = own.findLast(
    ({ store, verb, stage }) =>
      store === 'redis' && /^SET(?:NX)?$/.test(verb) && stage === breach.stage,
  )
  if (set === undefined || lock.realCode === undefined) return undefined
  const code = callTextAt(lock, set.line)
  if (set.reply?.includes('syntax error') === true) return sentAsText(lock, set, code)
  const condition = hasCondition(set) ? undefined : optionIn(code, 'nx|xx')?.toUpperCase()
  const lacksExpiry = !hasExpiry(set) && optionIn(code, '[ep]x|ttl|expir\\w*') !== undefined
  // A missing expiry explains only a wait, and a missing condition only a second holder.
  if (set.result === 'error' || (isWait ? !lacksExpiry : condition === undefined)) return undefined
  const likely = lock.realCode.notes.provider === 'upstash' ? UPSTASH : NODE_REDIS
  const client = isLoaded(lock, likely) ? likely : undefined
  const [what, pronoun] =
    condition && lacksExpiry ? ['these options', 'them'] : [condition ?? 'an expiry', 'it']
  // If the code has the key that the client takes, the mistake is in its value.
  const key = client && formFor(client, code).match(/\w+:/g)?.[Number(isWait)]
  return {
    requests: [set],
    fact: `${receivedText(set, condition)} with ${nameOfRequest(set)}: the code has ${what}, but ${client?.name ?? 'the client'} did not send ${pronoun}`,
    repairs: client && key && !code.includes(key) ? [hintFor(client, code)] : [],
    excludesHints: true,
  }
}
