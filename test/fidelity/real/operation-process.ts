/** A Node process that calls one function of an operation, and sends the result to its parent. */

import pg from 'pg'
import { importOperation } from './operation-module.ts'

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

const { file, version, part, argument } = JSON.parse(process.argv[2] ?? '') as OperationCall
const operation = await importOperation(file, version)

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
