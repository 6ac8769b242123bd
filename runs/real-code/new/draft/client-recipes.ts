/** How a module creates each client of Redis and PostgreSQL, and how to recognise a parameter that takes it. */

import { dirname } from 'node:path'
import { DATABASE_URL } from '../../adapter/backends/postgres/postgres-templates.ts'
import { installedVersion } from '../../../user-code/modules/installed.ts'
import type { ExportRef } from '../source/declarations.ts'
import { nearbyEntities } from '../source/nearby-exports.ts'
import { indent, objectLiteral } from '../text.ts'
import type { ModuleBuilder } from './module-builder.ts'

/** What a recipe knows of the parameter. */
export interface WantedClient {
  /** Its type, if that comes from a package. */
  readonly type?: ExportRef | undefined
  /** The first argument of that type, such as the entity of a repository. */
  readonly entity?: ExportRef | undefined
  readonly host?: string
  /** Whether the code calls `connect` on it. */
  readonly connects?: boolean
}

export interface ClientRecipe {
  readonly title: string
  readonly store: 'redis' | 'sql'
  /** The package that the module imports. */
  readonly library: string
  /** Matches `package#Type`. */
  readonly type: RegExp
  /** Matches the methods, or the name of a parameter, that point to this client. */
  readonly sign?: RegExp
  /** Whether it drops the options that are meant for another client, without an error. */
  readonly ignoresArguments?: boolean
  /** Whether only its type points to it. */
  readonly needsType?: boolean
  /** Adds its statements, and returns the expression for it. */
  write(to: ModuleBuilder, wanted: WantedClient): string
  /** The same for the client on which transactions are opened, if that is another one. */
  base?(to: ModuleBuilder, wanted: WantedClient): string
  /** Code that runs `body` with a transaction `tx`. */
  transaction?(client: string, body: string): string
  /** The same with one `connection` and no transaction, if the library has a way. */
  connection?(client: string, body: string): string
  /** Whether `write` gives one connection, and not a pool. */
  readonly isConnection?: boolean
  /** The argument, if it is only a part of the application's own client. */
  partOf?(to: ModuleBuilder, client: string, wanted: WantedClient): string
}

const CONNECTION = `{ connectionString: ${DATABASE_URL} }`

const majorOf = (to: ModuleBuilder, library: string): number =>
  Number.parseInt(installedVersion(library, dirname(to.target.module)) ?? '')

const byMethod =
  (method: string, variable = 'tx') =>
  (client: string, body: string): string =>
    `return ${client}.${method}(async (${variable}) => {\n${indent(body)}\n})`

const byStatements =
  (open: string, [begin, commit, rollback]: readonly string[]) =>
  (client: string, body: string): string =>
    `const tx = await ${client}.${open}()
try {
  await tx.${begin}
${indent(body)}
  await tx.${commit}
} catch (error) {
  await tx.${rollback}
  throw error
} finally {
  await tx.release()
}`

const checkingOut =
  (open: string, variable = 'connection', ...more: readonly string[]) =>
  (client: string, body: string): string =>
    [
      `const ${variable} = await ${client}.${open}()`,
      ...more,
      `try {\n${indent(body)}\n} finally {\n  await ${variable}.release()\n}`,
    ].join('\n')

const inPgTransaction = byStatements(
  'connect',
  ['BEGIN', 'COMMIT', 'ROLLBACK'].map((word) => `query('${word}')`),
)

/** Declares a client, and calls methods of it. */
const declared = (to: ModuleBuilder, wanted: string, value: string, ...after: string[]): string =>
  to.once(value, () => {
    const name = to.declare(wanted, value)
    to.statements.push(...after.map((line) => line.replace('$', name)))
    return name
  })

const LOGS_ERRORS = `$.on('error', console.error)`

const pgIn = (to: ModuleBuilder): string => to.import({ from: 'pg', name: 'default' }, 'pg')
const poolIn = (to: ModuleBuilder): string =>
  declared(to, 'pool', `new ${pgIn(to)}.Pool(${CONNECTION})`, LOGS_ERRORS)

/** For an ORM or a transaction of the module: errors of a checked-out client are not the lock's concern. */
const guardedPoolIn = (to: ModuleBuilder): string =>
  to.once(guardedPoolIn, () => {
    const pool = poolIn(to)
    to.statements.push(`${pool}.on('connect', (client) => client.on('error', console.error))`)
    return pool
  })

const postgresIn = (to: ModuleBuilder): string =>
  declared(
    to,
    'sql',
    `${to.import({ from: 'postgres', name: 'default' }, 'postgres')}(${DATABASE_URL})`,
  )

const dataSourceIn = (to: ModuleBuilder, { entity }: WantedClient): string => {
  const all = [
    ...(to.target.isJob ? nearbyEntities(to.target.file) : []),
    ...(entity ? [entity] : []),
  ]
  const names = new Set(all.map((one) => to.import(one)))
  const entities = names.size === 0 ? '' : `, entities: [${[...names].join(', ')}]`
  const made = `new ${to.import({ from: 'typeorm', name: 'DataSource' })}({ type: 'postgres', url: ${DATABASE_URL}${entities} })`
  return declared(to, 'dataSource', made, 'await $.initialize()')
}

const partOfSource = (
  to: ModuleBuilder,
  source: string,
  { entity, type }: WantedClient,
): string => {
  if (entity !== undefined) return `${source}.getRepository(${to.import(entity)})`
  return type?.name === 'EntityManager' ? `${source}.manager` : source
}

/** PostgreSQL grants a lock to its session again, so jobs that shared one would all get it. */
const asOnlyJob = (to: ModuleBuilder, session: string): string => {
  to.settings.add('sharesProcess: false')
  to.guesses.add('No two jobs use that connection at once.')
  return session
}

const drizzleOn = (driver: string, library: string, clientIn: typeof poolIn): ClientRecipe => ({
  title: `Drizzle on ${library}`,
  store: 'sql',
  library,
  type: new RegExp(`^drizzle-orm(?:/${driver}|/pg-core)?[/#](?!.*(?:node-postgres|postgres-js))`),
  sign: /^(?:execute|insert|drizzle)$/,
  write: (to) =>
    declared(
      to,
      'db',
      `${to.import({ from: `drizzle-orm/${driver}`, name: 'drizzle' })}(${clientIn(to)})`,
    ),
  transaction: byMethod('transaction'),
})

const variableFor = (host: string): string => host.replace('-', '')

const ioredisIn = (to: ModuleBuilder, { type, host = 'redis' }: WantedClient): string => {
  const from = type?.from === 'iovalkey' ? type.from : 'ioredis'
  const name = majorOf(to, 'ioredis') < 5 ? 'default' : 'Redis'
  return declared(
    to,
    variableFor(host),
    `new ${to.import({ from, name }, 'Redis')}('redis://${host}')`,
  )
}

/** The most common first. */
export const CLIENT_RECIPES: readonly ClientRecipe[] = [
  {
    title: 'a client of ioredis',
    store: 'redis',
    library: 'ioredis',
    type: /^(?:ioredis|iovalkey)#(?!\w*Options)/,
    sign: /^(?:setnx|pexpire|defineCommand|evalsha)$/,
    write: ioredisIn,
  },
  {
    title: 'a client of redis',
    store: 'redis',
    library: 'redis',
    ignoresArguments: true,
    type: /^(?:redis|@redis\/client)#(?!\w*Options)/,
    sign: /^(?:setNX|pExpire|evalSha|scriptLoad)$/,
    write(to, { type, host = 'redis' }) {
      const create = to.import({ from: type?.from ?? 'redis', name: 'createClient' })
      // Older versions connect by themselves.
      const connect = majorOf(to, 'redis') < 4 ? [] : ['void $.connect()']
      return declared(
        to,
        variableFor(host),
        `${create}({ url: 'redis://${host}' })`,
        LOGS_ERRORS,
        ...connect,
      )
    },
  },
  {
    title: 'a client of @upstash/redis',
    store: 'redis',
    library: '@upstash/redis',
    ignoresArguments: true,
    type: /^@upstash\/redis\b|^@vercel\/kv#/,
    write: (to) =>
      declared(
        to,
        'redis',
        `new ${to.import({ from: '@upstash/redis', name: 'Redis' })}({ url: 'https://redis.upstash.io', token: 'token' })`,
      ),
  },
  {
    title: 'Redlock on one server',
    store: 'redis',
    library: 'redlock',
    type: /^redlock#(?:default|Redlock)$/,
    needsType: true,
    write: (to) =>
      declared(
        to,
        'redlock',
        `new ${to.import({ from: 'redlock', name: 'default' }, 'Redlock')}([${ioredisIn(to, {})}])`,
      ),
  },
  {
    title: 'a pool of pg',
    store: 'sql',
    library: 'pg',
    type: /^pg#Pool$|^pg-pool#/,
    sign: /pool$|^connect$/i,
    write: poolIn,
    base: guardedPoolIn,
    transaction: inPgTransaction,
    connection: checkingOut('connect'),
  },
  {
    title: 'one connection of pg',
    store: 'sql',
    library: 'pg',
    type: /^pg#(?:Pool)?Client(?:Base)?$/,
    sign: /^query$/,
    write: (to, { connects }) =>
      asOnlyJob(
        to,
        declared(
          to,
          'client',
          `new ${pgIn(to)}.Client(${DATABASE_URL})`,
          ...(connects === true ? [] : ['void $.connect()']),
        ),
      ),
    base: guardedPoolIn,
    transaction: inPgTransaction,
    connection: checkingOut('connect'),
    isConnection: true,
  },
  {
    title: 'knex',
    store: 'sql',
    library: 'knex',
    type: /^knex#/,
    sign: /knex|^raw$/i,
    write: (to) =>
      declared(
        to,
        'db',
        `${to.import({ from: 'knex', name: 'default' }, 'knex')}({ client: 'pg', connection: ${DATABASE_URL} })`,
      ),
    transaction: byMethod('transaction'),
  },
  drizzleOn('node-postgres', 'pg', guardedPoolIn),
  drizzleOn('postgres-js', 'postgres', postgresIn),
  {
    title: 'a client of Prisma',
    store: 'sql',
    library: '@prisma/client',
    type: /#PrismaClient$/,
    sign: /^\$(?:query|execute|transaction)|prisma/i,
    write(to, { type }) {
      const client = to.import({ from: type?.from ?? '@prisma/client', name: 'PrismaClient' })
      // Before version 7, only a client that was generated without the native engine needs an adapter.
      if (majorOf(to, '@prisma/client') < 7 && to.choose('engine of Prisma', [true, false]))
        return declared(to, 'prisma', `new ${client}({ datasourceUrl: ${DATABASE_URL} })`)
      const adapter = to.import({ from: '@prisma/adapter-pg', name: 'PrismaPg' })
      return declared(to, 'prisma', `new ${client}({ adapter: new ${adapter}(${CONNECTION}) })`)
    },
    transaction: byMethod('$transaction'),
  },
  {
    title: 'a QueryRunner of TypeORM',
    store: 'sql',
    library: 'typeorm',
    type: /^typeorm#QueryRunner$/,
    sign: /runner$/i,
    write: (to) =>
      asOnlyJob(to, declared(to, 'runner', `${dataSourceIn(to, {})}.createQueryRunner()`)),
    base: dataSourceIn,
    connection: checkingOut('createQueryRunner'),
    isConnection: true,
    transaction: byStatements(
      'createQueryRunner',
      ['start', 'commit', 'rollback'].map((word) => `${word}Transaction()`),
    ),
  },
  {
    title: 'TypeORM',
    store: 'sql',
    library: 'typeorm',
    type: /^typeorm#(?:DataSource|Connection|EntityManager|Repository)$/,
    sign: /^createQueryRunner$|dataSource|manager$/i,
    write: (to, wanted) => partOfSource(to, dataSourceIn(to, wanted), wanted),
    partOf: partOfSource,
    connection: checkingOut('createQueryRunner', 'runner', 'const connection = runner.manager'),
    base: dataSourceIn,
    transaction: byMethod('transaction'),
  },
  {
    title: 'Kysely',
    store: 'sql',
    library: 'kysely',
    type: /^kysely#/,
    sign: /kysely|^(?:selectFrom|insertInto)$/i,
    write(to) {
      const [made, dialect] = ['Kysely', 'PostgresDialect'].map((name) =>
        to.import({ from: 'kysely', name }),
      )
      return declared(
        to,
        'db',
        `new ${made}«<any>»({ dialect: new ${dialect}(${objectLiteral([['pool', guardedPoolIn(to)]])}) })`,
      )
    },
    transaction: byMethod('transaction().execute'),
    connection: byMethod('connection().execute', 'connection'),
  },
  {
    title: 'Sequelize',
    store: 'sql',
    library: 'sequelize',
    type: /^sequelize(?:-typescript)?#(?:Sequelize|Transaction)$/,
    sign: /sequelize/i,
    write: (to) =>
      declared(
        to,
        'sequelize',
        `new ${to.import({ from: 'sequelize', name: 'Sequelize' })}(${DATABASE_URL}, { logging: false })`,
      ),
    transaction: byMethod('transaction'),
  },
  {
    title: 'postgres.js',
    store: 'sql',
    library: 'postgres',
    type: /^postgres#/,
    sign: /^(?:sql|begin|reserve|unsafe)$/,
    write: (to, { type }) =>
      type?.name === 'ReservedSql'
        ? asOnlyJob(to, declared(to, 'connection', `await ${postgresIn(to)}.reserve()`))
        : postgresIn(to),
    base: postgresIn,
    transaction: byMethod('begin'),
    connection: checkingOut('reserve'),
  },
]

/** The recipes for a type from a package. */
export const recipesFor = ({ from, name }: ExportRef): readonly ClientRecipe[] =>
  CLIENT_RECIPES.filter(({ type }) => type.test(`${from}#${name}`))
