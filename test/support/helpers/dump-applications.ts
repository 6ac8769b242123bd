/** Small applications whose tables come from several files. Which of those a dump depends on is known by reading them. */

interface DumpedApplication {
  readonly from: 'migrations' | 'entities'
  /** The module imports `app.ts`, and migrations are in `m`. */
  readonly files: Record<string, string>
  /** Files whose edit or creation makes the dump stale. After "in" comes the folder that the error names instead. */
  readonly stale: readonly string[]
  readonly fresh: readonly string[]
}

const FS = `import { existsSync, readdirSync, readFileSync } from 'node:fs'`
const DECORATORS = { 'tsconfig.json': '{ "compilerOptions": { "experimentalDecorators": true } }' }
const URL = `'postgres://app@postgres/app'`

export const APPLICATIONS: Readonly<Record<string, DumpedApplication>> = {
  'knex, with SQL in files': {
    from: 'migrations',
    files: {
      'm/1.ts': `${FS}
        export const up = async (knex) => {
          for (const name of readdirSync('sql')) await knex.raw(readFileSync('sql/' + name, 'utf8'))
          if (existsSync('optional.sql')) await knex.raw(readFileSync('optional.sql', 'utf8'))
        }`,
      'sql/1.sql': 'CREATE TABLE jobs (id int UNIQUE)',
      'app.ts': `${FS}\nreadFileSync('lock.lua'); readdirSync('views')`,
      'lock.lua': '',
      'views/a.html': '',
    },
    stale: ['m/1.ts', 'm/2.ts', 'sql/1.sql', 'sql/2.sql in sql', 'optional.sql'],
    fresh: ['app.ts', 'lock.lua', 'views/b.html', 'sql/.DS_Store'],
  },
  'Kysely, with helpers that the application has loaded before': {
    from: 'migrations',
    files: {
      'tsconfig.json': '{ "compilerOptions": { "paths": { "@db/*": ["./db/*"] } } }',
      'm/1.ts': `import type { Kysely } from 'kysely'
        import type { Job } from '../types'
        import { withKey } from '@db/key'
        export const up = async (db: Kysely<Job>) =>
          withKey(db.schema.createTable((await import('../db/late')).table)).execute()`,
      'db/key.ts': `import { name } from './names'
        export const withKey = (table) => table.addColumn(name, 'integer', (one) => one.unique())`,
      'db/names.ts': `${FS}\nexport const name = readFileSync('db/name.txt', 'utf8')`,
      'db/name.txt': 'id',
      'db/late.ts': `export const table = 'jobs'`,
      'types.ts': 'export interface Job {}',
      'service.ts': `import './db/key'`,
      'app.ts': `import './service'`,
    },
    stale: ['db/key.ts', 'db/names.ts', 'db/name.txt', 'db/late.ts'],
    fresh: ['app.ts', 'service.ts', 'types.ts', 'db/other.ts'],
  },
  'migrations of Sequelize, with JSON and a mock': {
    from: 'migrations',
    files: {
      'app.sim.ts': `export const locksim = { mocks: { './logger.js': 'stub' } }`,
      'm/1.js': `require('../logger.js')
        module.exports = { up: (queryInterface) => queryInterface.createTable('jobs', require('../columns.json')) }`,
      'columns.json': '{ "id": { "type": "integer", "unique": true } }',
      'logger.js': '',
    },
    stale: ['columns.json'],
    fresh: ['logger.js'],
  },
  'migrations of TypeORM, with a base class': {
    from: 'migrations',
    files: {
      'm/1.ts': `import { Base } from '../base'
        export class Jobs1700000000000 extends Base { up(runner) { return runner.query(this.sql) } }`,
      'base.ts': `export class Base { sql = 'CREATE TABLE jobs (id int UNIQUE)' }`,
    },
    stale: ['base.ts'],
    fresh: ['app.ts'],
  },
  'entities of TypeORM, found by a pattern': {
    from: 'entities',
    files: {
      ...DECORATORS,
      'src/rooms/room.entity.ts': `import { Column, Entity, PrimaryColumn } from 'typeorm'
        import { KEY } from '../key'
        @Entity('rooms') export class Room { @PrimaryColumn('int') id: number; @Column(KEY) code: string }`,
      'src/rooms/room.service.ts': `import './room.entity'`,
      'src/key.ts': `export const KEY = { type: 'text', unique: true }`,
      'naming.ts': `import { DefaultNamingStrategy } from 'typeorm'
        export class Naming extends DefaultNamingStrategy {}`,
      'source.ts': `import { DataSource } from 'typeorm'
        import { Naming } from './naming'
        import { url } from './config'
        export const source = new DataSource({ type: 'postgres', url, entities: ['src/**/*.entity.ts'], namingStrategy: new Naming() })`,
      'config.ts': `export const url = ${URL}`,
      'app.ts': `import './source'\nimport './src/rooms/room.service'`,
    },
    stale: ['src/key.ts', 'naming.ts', 'source.ts', 'src/guests/guest.entity.ts in src'],
    fresh: ['app.ts', 'config.ts', 'src/rooms/room.service.ts', 'src/mail/mail.service.ts'],
  },
  'models of Sequelize in a folder, with associations in the application': {
    from: 'entities',
    files: {
      'models/index.js': `const { Sequelize } = require('sequelize')
        const sequelize = new Sequelize(${URL})
        for (const name of require('fs').readdirSync(__dirname))
          if (name !== 'index.js') require('./' + name)(sequelize)
        module.exports = { sequelize }`,
      'models/user.js': `module.exports = (sequelize) => sequelize.define('User', require('../fields'))`,
      'models/post.js': `const { Model } = require('sequelize')
        module.exports = (sequelize) => (class extends Model {}).init({}, { sequelize, modelName: 'post' })`,
      'fields.js': `module.exports = { email: { type: 'text', unique: true } }`,
      'rules.js': `module.exports = { onDelete: 'CASCADE' }`,
      'routes.js': '',
      'app.ts': `require('./routes')
        const { User, post } = require('./models').sequelize.models
        const rules = require('./rules')
        User.hasMany(post, rules)`,
    },
    stale: [
      ...['fields.js', 'rules.js', 'app.ts', 'models/post.js', 'models/index.js'],
      'models/tag.js in models',
    ],
    fresh: ['routes.js', 'models/README.md', 'models/user.test.js'],
  },
  'tables of Drizzle, which the entry of a package passes on': {
    from: 'entities',
    files: {
      'schema/users.ts': `import { pgTable } from 'drizzle-orm/pg-core'
        import { key } from '../columns'
        import './index'
        export const users = pgTable('users', key())`,
      'schema/index.ts': `export * from './users'`,
      'columns.ts': `import { text } from 'drizzle-orm/pg-core'
        import { name } from './name'
        export const key = () => ({ key: text(name).unique() })`,
      'name.ts': `export const name = 'key'`,
      'service.ts': `import './schema'\nexport const refund = () => {}`,
      'app.ts': `export * from './schema'\nexport * from './service'`,
    },
    stale: ['columns.ts', 'name.ts', 'schema/users.ts'],
    fresh: ['service.ts'],
  },
}
