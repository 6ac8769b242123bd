/** The secrets that a program can see: the values of its `.env` files, and the passwords in URLs. */

import { unescape } from 'node:querystring'
import { parse } from 'dotenv'
import { toBytes } from '#sim'
import { readCode } from '../../files/read-text.ts'
import { escaped } from '../../engine/plan/regexp.ts'

/** `://user:password@`, also if the whole URL is URL-encoded. Parsers take the last `@`. */
const URL_PASSWORD =
  /(?<=:\/\/[^\s:/'"`]*:)(?!\d+[',])[^\s/"`]+(?=@)|(?<=%3A%2F%2F[\w.~-]*%3A)(?:(?!%2F)[\w.~!*'()%-])+(?=%40)|(?<=[?&]password=)[^\s&'"`]+/gi
const MAY_HAVE_URL = /:\/\/|%3A%2F|password=/i
const ORIGIN = /^([a-z][\w+.-]*:\/\/(?:[^/]*@)?)[^/?]*/i

const SECRET_NAME = /PASS|PWD?$|SECRET|TOKEN|AUTH|CREDENTIAL|PRIVATE|SALT|PIN$|(?<!LOCK_)KEY$/i
/** `3000`, `true` or `production`. To mask these would hide ordinary words and numbers. */
const SETTING = /^(?:[\d.]{1,9}[a-z]{0,2}|[a-z]{1,11}|[A-Z]{1,11})$/
/** Passwords that everybody knows, and that are also the names of hosts, users and fields. */
const PUBLIC = /^(?:redis|postgres|password|default|true|false|lock|work)$/
const LENGTH_MIN = 4
/** A shorter secret is masked only as a whole word. */
const DISTINCT_LENGTH = 8
/** A part of a longer value that looks random, such as the end of a webhook, or a line of a key. */
const RANDOM_PART = /(?=[\w+%-]*\d)(?=[\w+%-]*[a-z])[\w+%-]{8,}|[\w+%-]{20,}/gi

/** A character as it is, as bytes, escaped in JSON or SQL, or URL-encoded. */
const spellingsOf = (character: string): string => {
  if (/[a-z\d]/i.test(character)) return character
  const hex = Buffer.from(character).toString('hex')
  const inUrl = [hex, hex.toUpperCase()].map((digits) => digits.replaceAll(/../g, '%(?:25)?$&'))
  const others = { ' ': ['+'], "'": ["''", "\\'"] }[character] ?? []
  const plain = [...others, JSON.stringify(character).slice(1, -1), toBytes(character), character]
  return `(?:${[...new Set([...inUrl, ...plain.map(escaped)])].join('|')})`
}

/** Its base64 after any number of other bytes, as in basic authentication, without the digits that it shares with those. */
const inBase64 = (secret: string): readonly string[] =>
  [0, 1, 2].map((offset) => {
    const bytes = Buffer.from(' '.repeat(offset) + secret)
    return bytes
      .toString('base64')
      .slice(Math.ceil((offset * 4) / 3), Math.floor((bytes.length * 4) / 3))
  })

const patternOf = (secret: string): string => {
  const spelled = Array.from(secret, spellingsOf).join('')
  return secret.length < DISTINCT_LENGTH
    ? String.raw`(?<=^|[^a-zA-Z\d]|%[\da-fA-F]{2})${spelled}(?![a-zA-Z\d])`
    : [spelled, Buffer.from(secret).toString('hex'), ...inBase64(secret).map(escaped)].join('|')
}

/** Replaces secrets by their names, such as `<API_KEY>`. The program itself gets the real values. */
export class Secrets {
  /** The files of variables that the program has read. */
  readonly envFiles = new Set<string>()
  private readonly sources = new Set<string>()
  private readonly names = new Map<string, string>()
  /** The longest secret first. */
  private known: { readonly pattern: RegExp; readonly names: readonly string[] } | undefined

  addEnvFile(file: string): void {
    if (this.envFiles.has(file)) return
    this.envFiles.add(file)
    for (const [name, value] of Object.entries(parse(readCode(file)))) {
      const isSecret = SECRET_NAME.test(name) && !/^\d{1,5}$/.test(value)
      if (isSecret || !SETTING.test(value)) this.add(value, name)
      this.addPasswords(value)
      const query = [...new URLSearchParams(value.split('?')[1])]
      for (const [key, part] of query) if (SECRET_NAME.test(key)) this.add(part, name)
      for (const [part] of value.replace(ORIGIN, '$1').matchAll(RANDOM_PART))
        if (!SETTING.test(part)) this.add(part, name)
    }
  }

  /** A client takes the password out of its URL, and may print it alone. */
  addSource(file: string, text: string): void {
    if (!this.sources.has(file)) this.addPasswords(text)
    this.sources.add(file)
  }

  readonly mask = (text: string): string => {
    const masked = this.names.size === 0 ? text : this.withNames(text)
    return MAY_HAVE_URL.test(masked) ? masked.replaceAll(URL_PASSWORD, '<password>') : masked
  }

  private addPasswords(text: string): void {
    for (const [password] of MAY_HAVE_URL.test(text) ? text.matchAll(URL_PASSWORD) : [])
      // In `shop:shop@`, it is also the name of a user, and often that of tables and keys.
      if (!password.includes('${') && !text.includes(`//${password}:`))
        this.add(password, 'password')
  }

  private add(value: string, name: string): void {
    for (const secret of [value, unescape(value)]) {
      if (secret.length < LENGTH_MIN || PUBLIC.test(secret) || this.names.has(secret)) continue
      this.names.set(secret, `<${name}>`)
      this.known = undefined
    }
  }

  private withNames(text: string): string {
    if (this.known === undefined) {
      const all = [...this.names].sort(([one], [other]) => other.length - one.length)
      const pattern = new RegExp(all.map(([secret]) => `(${patternOf(secret)})`).join('|'), 'g')
      this.known = { pattern, names: all.map(([, name]) => name) }
    }
    const { pattern, names } = this.known
    return text.replaceAll(
      pattern,
      (found, ...groups: unknown[]) => names[groups.indexOf(found)] as string,
    )
  }
}

const ofPrograms = new Map<string, Secrets>()

/** Each module has its own, so that its runs do not depend on which others a thread has loaded. */
export const secretsOf = (module: string): Secrets => {
  const secrets = ofPrograms.get(module) ?? new Secrets()
  ofPrograms.set(module, secrets)
  return secrets
}
