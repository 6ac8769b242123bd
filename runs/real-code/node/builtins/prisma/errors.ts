/** The errors of Prisma's native driver, with the codes and messages of its error reference (6.19). */

/** An error that the native engine reports to the client under a code such as P1001. */
export class EngineError extends Error {
  readonly code: string
  readonly meta: object

  constructor(code: string, message: string, meta: object = {}) {
    super(message)
    this.code = code
    this.meta = meta
  }

  toJSON(): object {
    return { is_panic: false, message: this.message, meta: this.meta, error_code: this.code }
  }
}

export const unreachable = (address: string): EngineError =>
  new EngineError(
    'P1001',
    `Can't reach database server at \`${address}\`\n\nPlease make sure your database server is running at \`${address}\`.`,
  )

export const socketTimeout = (): EngineError =>
  new EngineError('P1008', 'Socket timeout (the database failed to respond to a query in time).')

export const connectionClosed = (): EngineError =>
  new EngineError('P1017', 'Server has closed the connection.')

export const poolTimeout = (timeout: number, limit: number): EngineError =>
  new EngineError(
    'P2024',
    `Timed out fetching a new connection from the connection pool. More info: http://pris.ly/d/connection-pool (Current connection pool timeout: ${timeout}, connection limit: ${limit})`,
    { connection_limit: limit, timeout },
  )

export const startTimeout = (): EngineError => {
  const error = 'Unable to start a transaction in the given time.'
  return new EngineError('P2028', `Transaction API error: ${error}`, { error })
}
