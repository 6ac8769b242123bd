/** Requests as text, in the syntax of ZooKeeper's shell. */

// For example `create -e -s /lock- x`, `get -w /a`, `set -v 0 /a y`. `-w` sets a watch, `-v` compares the version. Several changes
// separated by `;` are one transaction.

import type { Ask } from '../../../../sim/services/zookeeper/protocol.ts'

/** A drawn request. */
export type Request = Exclude<Ask, { readonly op: 'connect' | 'line' | 'ping' }>

const parseOne = (text: string, base: string): Request | Part => {
  const words = text.split(' ')
  const name = words.shift()
  const has = (flag: string): boolean => {
    const at = words.indexOf(flag)
    if (at >= 0) words.splice(at, 1)
    return at >= 0
  }
  const atVersion = words.indexOf('-v')
  const version = atVersion < 0 ? -1 : Number(words.splice(atVersion, 2)[1])
  const watch = has('-w')
  const kind = { ephemeral: has('-e'), sequential: has('-s'), container: has('-c') }
  const [below, data = ''] = words
  const path = below === '/' ? base : `${base}${below}`
  switch (name) {
    case 'create':
      return { op: 'create', path, data, ...kind }
    case 'delete':
      return { op: 'delete', path, version }
    case 'set':
      return { op: 'setData', path, data, version }
    case 'check':
      return { op: 'check', path, version }
    case 'stat':
      return { op: 'exists', path, watch }
    case 'get':
      return { op: 'getData', path, watch }
    case 'ls':
      return { op: 'getChildren', path, watch }
    case 'sync':
      return { op: 'sync' }
    default:
      throw new Error(`unknown request: ${text}`)
  }
}

type Part = Extract<Ask, { readonly op: 'multi' }>['parts'][number]

/** Reads a request; its paths are below `base`. */
export const parseRequest = (text: string, base: string): Request => {
  const parts = text.split('; ').map((part) => parseOne(part, base))
  // A transaction contains only changes.
  return parts.length > 1 ? { op: 'multi', parts: parts as Part[] } : (parts[0] as Request)
}
