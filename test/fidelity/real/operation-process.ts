/** A Node process that calls one function of an operation, and sends the result to its parent. */

import { pathToFileURL } from 'node:url'
import pg from 'pg'

export interface OperationCall {
  readonly file: string
  readonly version: string
  readonly part: 'setup' | 'job' | 'invariant'
  readonly argument: unknown
}

export interface CallResult {
  readonly value?: unknown
  /** The name and the message of what it threw. */
  readonly error?: string
}

type Exports = Partial<Record<OperationCall['part'], (argument: unknown) => unknown>> & {
  readonly locksim?: { readonly tables?: string }
}

const { file, version, part, argument } = JSON.parse(process.argv[2] ?? '') as OperationCall
const module = (await import(pathToFileURL(file).href)) as Record<string, Exports>
if (module[version] === undefined) throw new Error(`${file} does not export ${version}`)
const operation: Exports = { ...module, ...module[version] }

if (part === 'setup') {
  const pool = new pg.Pool({ connectionString: process.env['DATABASE_URL'] })
  await pool.query(operation.locksim?.tables ?? '')
}

const call = async (): Promise<CallResult> => {
  try {
    return { value: await operation[part]?.(argument) }
  } catch (error) {
    return { error: String(error) }
  }
}

// The parent ends this process: a listener keeps it alive until then.
process.once('disconnect', () => process.exit())
process.send?.(await call())
