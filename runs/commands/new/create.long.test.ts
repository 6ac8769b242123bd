import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { createLock } from './create-model.ts'

const ROOT = join(import.meta.dirname, '../../..')
const folder = mkdtempSync(join(tmpdir(), 'locksim-new-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

describe('what createLock writes', () => {
  it('type-checks in a project as strict as can be', () => {
    createLock({ name: 'my-lock', folder, javascript: false })
    mkdirSync(join(folder, 'node_modules/@types'), { recursive: true })
    for (const name of ['vitest', '@types/node', '@vitest', 'vite']) {
      symlinkSync(join(ROOT, 'node_modules', name), join(folder, 'node_modules', name))
    }
    symlinkSync(ROOT, join(folder, 'node_modules/locksim'))
    writeFileSync(join(folder, 'package.json'), '{ "type": "module" }')
    const options = {
      target: 'es2023',
      module: 'nodenext',
      customConditions: ['locksim-source'],
      lib: ['es2023'],
      types: ['node'],
      strict: true,
      noEmit: true,
      skipLibCheck: true,
      noUncheckedIndexedAccess: true,
      exactOptionalPropertyTypes: true,
      verbatimModuleSyntax: true,
      isolatedModules: true,
      noUnusedLocals: true,
      noUnusedParameters: true,
      noImplicitReturns: true,
      // The sources of locksim, which stand in for its declarations here, import each other as .ts.
      allowImportingTsExtensions: true,
    }
    writeFileSync(
      join(folder, 'tsconfig.json'),
      JSON.stringify({ compilerOptions: options, include: ['*.ts'] }),
    )
    const compiler = join(ROOT, 'node_modules/typescript/bin/tsc')
    const { stdout, stderr } = spawnSync(process.execPath, [compiler, '-p', folder], {
      encoding: 'utf8',
    })
    expect(stdout + stderr).toBe('')
  })
})
