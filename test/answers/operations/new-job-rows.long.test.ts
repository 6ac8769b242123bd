/** `new --job` makes up rows that the schema accepts, and sends a request twice if it has a key. */

import { describe, expect, it } from 'vitest'
import { newModule } from '../../support/helpers/new-module.ts'
import { realModule } from '../../support/helpers/real-module.ts'

const newJob = (schema: string, parameters: string, body: string) =>
  newModule({
    what: `${realModule({
      'app.ts': `import pg from 'pg'
const pool = new pg.Pool({ connectionString: 'postgres://app@postgres/app' })
const rows = async (sql: string, ...values: unknown[]) => (await pool.query(sql, values)).rows
export const run = async (${parameters}) => { ${body} }`,
      'schema.sql': schema,
      'package.json': '{ "type": "module" }',
    })}#run`,
    isJob: true,
  })

const FINDS = `const [one] = await rows('SELECT * FROM stays WHERE id = $1', id); if (!one) throw new Error('none');`

describe('the rows of new --job', () => {
  it('satisfy checks, sizes and the foreign keys of their parents', async () => {
    const { problem, guesses } = await newJob(
      `CREATE TABLE lands (code varchar(2) PRIMARY KEY CHECK (length(code) = 2));
       CREATE TABLE guests (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, land varchar(2) NOT NULL REFERENCES lands,
         email text NOT NULL UNIQUE CHECK (email LIKE '%@%'));
       CREATE TABLE stays (id serial PRIMARY KEY, guest int NOT NULL REFERENCES guests, host int REFERENCES guests,
         kind text NOT NULL CHECK (kind IN ('day', 'night')), stars int NOT NULL CHECK (stars BETWEEN 3 AND 5),
         price numeric(3, 2) NOT NULL, arrives date NOT NULL, leaves date NOT NULL,
         CHECK (leaves > arrives), CHECK (host IS NOT NULL AND host <> guest))`,
      'id: number',
      FINDS,
    )
    expect(problem).toBeUndefined()
    expect(guesses).toContain('`setup` fills these with made-up data: lands, guests, stays.')
  })

  it('have the ids that the job names, beside the rows of the migrations', async () => {
    const { problem, text } = await newJob(
      `CREATE TABLE users (id serial PRIMARY KEY, name text NOT NULL UNIQUE);
       INSERT INTO users (name) VALUES ('1');
       CREATE TABLE moves (payer int NOT NULL REFERENCES users, payee int NOT NULL REFERENCES users)`,
      '',
      `await rows('INSERT INTO moves VALUES (7, 9)')`,
    )
    expect(problem).toBeUndefined()
    expect(text).not.toContain('query(`INSERT INTO moves')
  })

  it.each([
    ['a state', `state state NOT NULL DEFAULT 'draft'`, `one.state !== 'open'`],
    ['a quantity', 'beds int NOT NULL', 'one.beds < 2'],
  ])('get %s without which the job refuses them', async (_, column, refuses) => {
    const { problem } = await newJob(
      `CREATE TYPE state AS ENUM ('draft', 'open'); CREATE TABLE stays (id int PRIMARY KEY, ${column})`,
      'id: number',
      `${FINDS} if (${refuses}) throw new Error('refused')`,
    )
    expect(problem).toBeUndefined()
  })

  it('are two if the job refuses to find the same one twice', async () => {
    const { problem } = await newJob(
      'CREATE TABLE stays (id int PRIMARY KEY, code text NOT NULL UNIQUE)',
      'id: number, code: string',
      `${FINDS} const [other] = await rows('SELECT * FROM stays WHERE code = $1', code)
       if (one.id === other.id) throw new Error('the same')
       await rows('UPDATE stays SET code = code')`,
    )
    expect(problem).toBeUndefined()
  })

  it('are left to the user, with the check that refuses them', async () => {
    const { problem, toChange, text } = await newJob(
      `CREATE TABLE stays (id int PRIMARY KEY, code text NOT NULL CONSTRAINT secret CHECK (md5(code) = 'x'))`,
      'id: number',
      FINDS,
    )
    expect(problem).toContain('none')
    expect(toChange.map(({ code }) => code)).toContain(
      '// TODO: correct this made-up row of stays, and insert it: new row for relation "stays" violates check constraint "secret".',
    )
    expect(text).toContain(`// await query(\`INSERT INTO stays (id, code) VALUES ('1', '1')\`)`)
  })
})

describe('the key of a request', () => {
  const schema = 'CREATE TABLE paid (key text PRIMARY KEY); CREATE TABLE notes (key text)'

  it.each([
    ['idempotencyKey', `INSERT INTO notes VALUES ($1)`],
    ['requestId', `INSERT INTO paid VALUES ($1) ON CONFLICT DO NOTHING`],
  ])('is shared by two jobs: %s in %s', async (name, sql) => {
    const { text, guesses } = await newJob(
      schema,
      `${name}: string`,
      `await rows('${sql}', ${name})`,
    )
    expect(text).toContain('run(keyOf(n))')
    expect(text).toContain(`const ok = requestsWith('ok')`)
    expect(guesses.join()).toContain(
      `\`${name}\` identifies a request, and each request is sent twice`,
    )
  })

  it('is new for each job if the code only records it', async () => {
    const { text, guesses } = await newJob(
      schema,
      'requestId: string',
      `await rows('INSERT INTO notes VALUES ($1)', requestId)`,
    )
    expect(text).toContain('run(crypto.randomUUID())')
    expect(guesses.join()).toContain('Each job has its own `requestId`')
  })
})

describe('new --job with a schema that does not work', () => {
  it('names a gap that the job reaches only with its rows', async () => {
    const { problem } = await newJob(
      `CREATE TABLE stays (id int PRIMARY KEY); CREATE TABLE bills (stay int);
       CREATE FUNCTION sum_up() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN UPDATE stays SET id = id; RETURN NEW; END $$;
       CREATE TRIGGER sum_up AFTER INSERT ON bills FOR EACH ROW EXECUTE FUNCTION sum_up()`,
      'id: number',
      `${FINDS} await rows('INSERT INTO bills VALUES ($1)', id)`,
    )
    expect(problem).toContain('DROP TRIGGER IF EXISTS sum_up ON bills')
  })

  it('writes the module, with a place for a table to which another one refers', async () => {
    const { problem, text } = await newJob(
      '',
      'id: number',
      `if (id < 0) await rows('CREATE TABLE stays (id int PRIMARY KEY, guest int REFERENCES guests)'); ${FINDS}`,
    )
    expect(problem).toContain('relation "guests" does not exist')
    expect(text).toContain('-- TODO: CREATE TABLE guests (…);')
  })

  it('names a missing table whose error the job catches', async () => {
    const { problem } = await newJob('', '', `await rows('SELECT * FROM stays').catch(() => {})`)
    expect(problem).toContain('the table stays does not exist')
  })

  it('shows an object that the job throws', async () => {
    const { problem } = await newJob('', '', 'throw { status: 404 }')
    expect(problem).toContain('the job threw: { status: 404 }')
  })
})

describe('a handler of HTTP requests', () => {
  const VISITS = 'CREATE TABLE visits (who text)'
  const INSERT = `pool.query("INSERT INTO visits VALUES ('a')"`

  it.each([
    [
      'in a callback',
      `${INSERT}, () => res.status(201).json({ n: 1 }))`,
      '{"status":201,"body":{"n":1}}',
    ],
    ['by `next`', `${INSERT}).then(() => next())`, '{"status":200'],
    ['by its result', `await ${INSERT}); res.header('a', 'b'); return 7`, '7'],
  ])('ends when it has responded %s', async (_, body, result) => {
    const { problem, steps } = await newJob(VISITS, 'req, res, next', body)
    expect(problem).toBeUndefined()
    expect(steps[0]).toContain(`and returned ${result}`)
  })

  it.each([
    ['an error status', `res.status(409).send('taken')`, 'status 409: "taken"'],
    ['an error for `next`', `next(new Error('taken'))`, 'taken'],
  ])('throws for %s', async (_, responds, message) => {
    const { problem } = await newJob(VISITS, 'req, res, next', `${INSERT}, () => ${responds})`)
    expect(problem).toContain(`the job threw: ${message}`)
  })
})
