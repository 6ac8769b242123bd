/** Triggers and exclusion constraints as migrations and dumps write them. Their waits are compared with a real server. */

import { describe, expect, it } from 'vitest'
import { smallPostgres } from '../../../../test/support/helpers/small-postgres.ts'

const TABLE = `CREATE TABLE t (id int PRIMARY KEY, n int, "At" timestamptz); INSERT INTO t VALUES (1, 1), (2, 2);`
const TRIGGER = 'CREATE TRIGGER touch BEFORE UPDATE ON t FOR EACH ROW EXECUTE PROCEDURE touch();'
const BUMP = 'BEGIN NEW."At" = now(); RETURN NEW; END'

const touch = (body: string): string =>
  `CREATE OR REPLACE FUNCTION touch() RETURNS TRIGGER AS $$ ${body} $$ language 'plpgsql';`

describe('a trigger that sets the time of a change', () => {
  it.each([
    ['1 2', touch(BUMP) + TRIGGER],
    ['1 2', touch(`BEGIN new."At" := timezone('utc'::text, now()); RETURN new; END;`) + TRIGGER],
    ['1 2', (touch(BUMP) + TRIGGER).replaceAll('touch()', 'auth.touch()')],
    ['1 2', touch('BEGIN RETURN NEW; END') + TRIGGER + touch(BUMP)],
    ['1 2', `${touch(BUMP) + TRIGGER} ALTER FUNCTION touch() SET search_path = ''`],
    [
      '1 2',
      touch('DECLARE _new record; BEGIN _new := NEW; _new."At" = NOW(); RETURN _new; END;') +
        TRIGGER,
    ],
    [
      '1 2',
      `${touch(BUMP)} DO $$ BEGIN IF NOT EXISTS (SELECT 1 FROM pg_trigger WHERE tgname = 'touch') THEN ${TRIGGER} END IF; END $$`,
    ],
    [
      '1 2',
      `CREATE EXTENSION moddatetime; ${TRIGGER.replace('touch()', 'extensions.moddatetime("At")')}`,
    ],
    [
      '1',
      `SELECT pg_catalog.set_config('search_path', '', false);
      CREATE FUNCTION public.touch() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path TO '' AS $$ ${BUMP} $$;
      ALTER FUNCTION public.touch() OWNER TO app;
      CREATE TRIGGER touch BEFORE UPDATE ON public.t FOR EACH ROW WHEN ((old.* IS DISTINCT FROM new.*)) EXECUTE FUNCTION public.touch();
      COMMENT ON TRIGGER touch ON public.t IS 'x'`,
    ],
    [
      '1',
      touch(
        'BEGIN IF row(NEW.*) IS DISTINCT FROM row(OLD.*) THEN NEW."At" = now(); RETURN NEW; ELSE RETURN OLD; END IF; END',
      ) + TRIGGER,
    ],
    [
      '1',
      `${touch(BUMP)} ALTER TABLE t RENAME n TO m;
      CREATE TRIGGER touch BEFORE UPDATE OF m ON t FOR EACH ROW WHEN (OLD.m <> NEW.m) EXECUTE FUNCTION touch(); ALTER TABLE t RENAME m TO n`,
    ],
    ['', `${touch(BUMP) + TRIGGER} DROP FUNCTION IF EXISTS public.touch CASCADE`],
  ])('changes the rows "%s" after %s', (rows, sql) => {
    const { a } = smallPostgres(TABLE + sql)
    expect(a('UPDATE t SET n = 2')).toBe('UPDATE 2')
    expect(a('SELECT id FROM t WHERE "At" = now() ORDER BY id')).toBe(rows)
  })

  it('ends the run only when it reaches a step that is not modelled', () => {
    const body = 'BEGIN IF NEW.n > 5 THEN DELETE FROM t; END IF; RETURN NEW; END'
    const { a } = smallPostgres(TABLE + touch(body) + TRIGGER)
    expect(a('UPDATE t SET n = 5')).toBe('UPDATE 2')
    expect(() => a('UPDATE t SET n = 6')).toThrow('the table "t" with the trigger "touch"')
  })
})

describe('an exclusion constraint', () => {
  const SHOWS = `CREATE EXTENSION citext WITH SCHEMA public; CREATE TABLE shows (hall public.citext, opens date, closes date);
    ALTER TABLE ONLY public.shows ADD CONSTRAINT one EXCLUDE USING gist (hall WITH OPERATOR(public.=), daterange(opens, closes, '[]'::text) WITH &&);`
  const BOOK = `INSERT INTO shows VALUES ('a', '2030-01-01', '2030-01-02')`

  it('names both keys', () => {
    const { a, answered } = smallPostgres(SHOWS + BOOK)
    expect(a(`INSERT INTO shows VALUES ('A', '2030-01-02', '2030-01-03')`)).toBe('23P01')
    expect(answered().at(-1)?.answers).toContainEqual(
      expect.objectContaining({
        constraint: 'one',
        detail: `Key (hall, daterange(opens, closes, '[]'::text))=(A, [2030-01-02,2030-01-04)) conflicts with existing key (hall, daterange(opens, closes, '[]'::text))=(a, [2030-01-01,2030-01-03)).`,
      }),
    )
  })

  it.each([
    ['', ['40P01', 'INSERT 0 1']],
    [' ON CONFLICT DO NOTHING', ['INSERT 0 0', 'INSERT 0 1']],
  ])('ends two writers that wait for a rollback with "%s" as %j', (clause, expected) => {
    const { a, b, c, at } = smallPostgres(SHOWS)
    a(`BEGIN; ${BOOK}`)
    const replies = [b.start(BOOK + clause), c.start(BOOK + clause)]
    a('ROLLBACK')
    at(5_000)
    expect(replies.map((reply) => reply()).sort()).toEqual(expected)
  })
})
