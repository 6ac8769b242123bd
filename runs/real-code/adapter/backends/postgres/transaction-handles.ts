/** Runs SQL through the connection or transaction of any client library. */

const asText = (sql: string): unknown => sql

/** The methods that run SQL, each with the form of its argument. */
const SQL_METHODS = {
  /** Prisma */
  $queryRawUnsafe: asText,
  /** knex */
  raw: asText,
  /** postgres.js */
  unsafe: asText,
  /** pg, pg-promise, TypeORM */
  query: asText,
  /** Kysely */
  executeQuery: (sql: string) => ({
    sql,
    parameters: [],
    query: { kind: 'RawNode', sqlFragments: [sql], parameters: [] },
  }),
  /** Drizzle */
  execute: asText,
}

type Methods = Readonly<Partial<Record<string, (...given: readonly unknown[]) => unknown>>>

/** The function that runs SQL through a handle; undefined if the value is none. */
export const sqlRunnerOf = (value: unknown): ((sql: string) => unknown) | undefined => {
  const handle = (value ?? {}) as Methods
  for (const [name, argumentOf] of Object.entries(SQL_METHODS))
    if (typeof handle[name] === 'function') return (sql) => handle[name]?.(argumentOf(sql))
  // In Sequelize, the transaction is an option of the query.
  const sequelize = handle['sequelize'] as Methods | undefined
  if (sequelize === undefined || typeof handle['commit'] !== 'function') return undefined
  return (sql) => sequelize['query']?.(sql, { transaction: handle })
}

type Row = Readonly<Record<string, unknown>>

/** The first row of a result: `{ rows }`, the rows, or `[rows, count]` as from Sequelize and TypeORM. */
export const firstRowOf = (result: unknown): Row | undefined => {
  const rows = (result as { readonly rows?: unknown } | undefined)?.rows ?? result
  const first = (rows as readonly (Row | Row[])[] | undefined)?.[0]
  return Array.isArray(first) ? first[0] : first
}
