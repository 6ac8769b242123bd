/** The migration lock of `knex` 3.3.0, with the tables that an earlier start has left. */

export { acquire, release } from './knex-first-start.sim.js'

export const locksim = {
  tables: `
    CREATE TABLE knex_migrations (id serial PRIMARY KEY, name varchar(255), batch integer, migration_time timestamptz);
    CREATE TABLE knex_migrations_lock (index serial PRIMARY KEY, is_locked integer);
    INSERT INTO knex_migrations_lock (is_locked) VALUES (0)`,
}
