/** Generated code: clients that `prisma generate` has written, and other files that git ignores. */

import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { commandIn } from '../../../test/support/helpers/command-in.ts'
import { lockSource } from '../../../test/support/helpers/lock-source.ts'
import { INSTALLED, projectWith } from '../../../test/support/helpers/project-with.ts'
import type { AnyAlgorithm } from '#algorithms'
import { changesSince, codeOf } from '../../files/lock-code.ts'
import { loadAlgorithms } from '../../user-code/load/load-locks.ts'
import { findIgnored } from './ignored-files.ts'
import { generatorsIn, workflowTemplate } from './workflow-template.ts'

const moduleFor = (client: string): string => `import { PrismaPg } from '@prisma/adapter-pg'
import { PrismaClient } from '${client}'
const prisma = new PrismaClient({ adapter: new PrismaPg({ connectionString: 'postgres://app@postgres/app' }) })
export const withLock = (name, work) => prisma.$transaction(async (tx) => {
  await tx.$executeRaw\`SELECT pg_advisory_xact_lock(1)\`
  await work()
})`

it.each([
  ['node_modules/.prisma', 'provider = "prisma-client-js"', '@prisma/client'],
  ['generated', 'provider = "prisma-client"\noutput = "../generated"', './generated/client'],
])(
  'a Prisma client in %s is code of the lock, and gets a step in the workflow',
  async (place, generator, client) => {
    const folder = projectWith(tmpdir(), ['prisma', '@prisma/adapter-pg'])
    const before = process.cwd()
    onTestFinished(() => {
      process.chdir(before)
      rmSync(folder, { recursive: true })
    })
    process.chdir(folder)
    // Prisma writes beside the real place of this package.
    cpSync(join(INSTALLED, '@prisma/client'), 'node_modules/@prisma/client', { recursive: true })
    mkdirSync('db')
    writeFileSync('package.json', '{}')
    writeFileSync('.gitignore', 'node_modules\ngenerated')
    writeFileSync('a.sim.ts', moduleFor(client))
    execFileSync('git', ['init', '-q'])
    const generate = (model: string): void => {
      writeFileSync(
        'db/schema.prisma',
        `generator client {\n${generator}\n}\ndatasource db {\nprovider = "postgresql"\n}\nmodel ${model} {\nid Int @id\n}\n`,
      )
      // With these, it neither looks for updates nor downloads the engine, which it does not need here.
      const env = {
        ...process.env,
        CHECKPOINT_DISABLE: '1',
        PRISMA_SCHEMA_ENGINE_BINARY: process.execPath,
      }
      execFileSync(
        process.execPath,
        ['node_modules/prisma/build/index.js', 'generate', '--schema', 'db/schema.prisma'],
        { env, stdio: 'pipe' },
      )
    }
    generate('Note')
    const [lock] = (await loadAlgorithms(['./a.sim.ts'])) as [AnyAlgorithm]
    const { commands, files } = await findIgnored(lock)
    expect(files).toEqual([])
    const workflow = workflowTemplate(
      { directory: '', folder: 'c', lockFile: undefined },
      1,
      commands,
    )
    expect(workflow).toMatch(
      /npm install\n.*prisma generate --schema db\/schema.prisma\n[^]*locksim check/,
    )
    expect(generatorsIn(workflow)).toEqual(commands)

    const code = (await codeOf(lock)) ?? {}
    generate('Memo')
    expect(changesSince(code, (await codeOf(lock)) ?? {}).join()).toContain(`./${place}/`)
  },
)

it('`new --ci` warns of any other file that git ignores', async () => {
  const { folder, locksim } = commandIn({
    'a.ts': `import './built.js'\n${lockSource()}`,
    'built.js': '',
    '.gitignore': 'built.js',
  })
  execFileSync('git', ['init', '-q'], { cwd: folder })
  expect((await locksim('new --ci ./a.ts')).err).toContain('which git ignores: ./built.js')
})

it('`new --ci` adds the untracked files that the module imports, and no others', async () => {
  const { folder, locksim } = commandIn({
    'a.ts': `import './new.js'\nimport './old.js'\nimport './built.js'\n${lockSource()}`,
    'new.js': '',
    'old.js': '',
    'built.js': '',
    'unused.js': '',
    '.gitignore': 'built.js',
  })
  execFileSync('git', ['init', '-q'], { cwd: folder })
  execFileSync('git', ['add', 'old.js'], { cwd: folder })
  expect((await locksim('new --ci ./a.ts')).out).toContain('git add a.ts new.js counterexamples ')
})
