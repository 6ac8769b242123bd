/** Replies and notifications for people. A reply that says no must never read as `ok`. */

import { isObject, readableReply, valueText } from './message-rows.ts'

type Fields = Readonly<Record<string, unknown>>

const NAMES_MAX = 4

const namesText = (names: readonly unknown[]): string =>
  [...names.slice(0, NAMES_MAX).map(valueText), ...(names.length > NAMES_MAX ? ['…'] : [])].join(
    ', ',
  )

/** By the operation of the request: what the value of a successful reply says, if the general form would hide it. */
const ANSWERS: Readonly<Record<string, (value: unknown) => string | undefined>> = {
  exists: (value) => (value === undefined ? 'no node' : isObject(value) ? 'exists' : undefined),
  getchildren: (value) =>
    Array.isArray(value) && value.length > 1 ? namesText(value.toSorted(bySuffix)) : undefined,
  connect: (value) => (isObject(value) && value['session'] === 0 ? 'session expired' : undefined),
  'lease-keepalive': (value) =>
    isObject(value) && value['ttlMs'] === 0 ? 'TTL 0, the lease has expired' : undefined,
  delete: (value) => (isObject(value) && value['deleted'] === 0 ? 'no such key' : undefined),
  get(value) {
    if (value === undefined) return 'not found'
    if (!isObject(value) || !('index' in value)) return undefined
    const { pair } = value
    if (!isObject(pair)) return 'not found'
    return pair['session'] === ''
      ? 'no session has the key'
      : `held by ${valueText(pair['session'])}`
  },
}

/** Sequential nodes end with their number. */
const bySuffix = (one: unknown, other: unknown): number => {
  const [first = 0, second = 0] = [one, other].map((name) =>
    Number(/\d+$/.exec(String(name))?.[0] ?? 0),
  )
  return first - second
}

/** Fields by which a reply only orders itself, or says yes. */
const CONFIRMING = ['revision', 'succeeded', 'summary', 'id', 'czxid', 'stat', 'session']

/** The reply to a request. One of an unknown form is shown with its fields. */
export const replyTo = (reply: unknown, request: unknown): string => {
  const general = readableReply(reply)
  if (!isObject(reply) || reply['ok'] !== true) return general
  const outer = reply['value']
  const isWrapped = isObject(outer) && 'zxid' in outer
  if (isWrapped && outer['code'] !== undefined) return general
  const value = isWrapped ? outer['value'] : outer
  const { op } = Object(request) as Fields
  const known = typeof op === 'string' ? op.toLowerCase().replace('-children', 'children') : ''
  const special = Object.hasOwn(ANSWERS, known) ? ANSWERS[known]?.(value) : undefined
  if (special !== undefined) return special
  const isUnknown =
    general === 'ok' &&
    isObject(value) &&
    !Array.isArray(value) &&
    (!CONFIRMING.some((name) => name in value) || Object.values(value).includes(false))
  return isUnknown ? valueText(value) || 'empty' : general
}

/** What a server has pushed to a client: a watch event, or a published message. Undefined for the bytes of real code. */
export const pushText = (body: unknown): string | undefined => {
  if (typeof body === 'string') return `"${valueText(body)}"`
  if (!isObject(body)) return undefined
  const { events = [body] } = body
  const texts = (Array.isArray(events) ? events : [])
    .filter(isObject)
    .flatMap(({ type, path, key }) =>
      typeof type === 'string' && (path ?? key) !== undefined
        ? `${type} ${valueText(path ?? key)}`
        : [],
    )
  return texts.join(', ') || undefined
}
