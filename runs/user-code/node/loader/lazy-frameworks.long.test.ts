/** A process that evaluates only a part of its framework sees what it would see with all of it, and nothing of other processes. */

import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { realModule } from '../../../../test/support/helpers/real-module.ts'
import { theRealm } from '../../real/backends/index.ts'
import { NO_SHARING } from './shared-libraries.ts'
import type { Sharing } from './shared-libraries.ts'

const loadInNewProcess = (file: string, sharing?: Sharing) => {
  const realm = theRealm()
  const loader = realm.modules.loader(sharing)
  const [exports, used] = realm.modules.withFiles(() => realm.alone(() => loader.load(file)))
  const seen: unknown = JSON.parse(JSON.stringify(Reflect.get(exports, 'seen')))
  return { seen, used: used.toSorted(), evaluated: loader.files().length }
}

/** Compares three processes with one that evaluates every file, and returns the last. */
const expectSameAsWhole = (file: string) => {
  const { seen, used } = loadInNewProcess(file, NO_SHARING)
  const all = [loadInNewProcess(file), loadInNewProcess(file), loadInNewProcess(file)] as const
  for (const one of all) expect(one).toMatchObject({ seen, used })
  return all[2]
}

describe('a process with NestJS', () => {
  it('evaluates few of its files, and has its own logger and metadata', () => {
    const source = `const { Injectable, Logger } = require('@nestjs/common')
const registry = Reflect[Symbol.for('@reflect-metadata:registry')]
exports.seen = [Logger.logLevels, Reflect.getMetadataKeys(Map), registry.isUsed]
Logger.overrideLogger(['error'])
Injectable()(Map)
registry.isUsed = true`
    const { seen, evaluated, used } = expectSameAsWhole(realModule({ 'a.cjs': source }))
    expect(seen).toEqual([null, [], null])
    expect(evaluated).toBeLessThan(used.length / 8)
  })

  it.each(['@nestjs/common', '@nestjs/config', 'rxjs'])(
    'gets all exports of %s, also in reverse order',
    (name) => {
      const source = `import 'reflect-metadata'
import * as all from '${name}'
const metadataOf = (value) => Reflect.getMetadataKeys(Object(value))
export const seen = Object.keys(all).reverse().map((key) => [key, String(all[key]), metadataOf(all[key])])`
      expectSameAsWhole(realModule({ 'a.mjs': source }))
    },
  )
})

describe('a file of a framework', () => {
  const FOLDER = './own/node_modules/rxjs'

  it.each([
    ['only defines a value', '1', false],
    ['draws a random number', 'Math.random()', true],
    ['reads the clock', 'Date.now()', true],
    ['reads the environment', 'process.env.NODE_ENV', true],
    ['starts a timer', 'void setTimeout(() => {})', true],
    ['begins a cycle', "require('./cycle.js')", true],
  ])('that %s (%s) is evaluated at once: %s', (_what, value, isEager) => {
    const file = realModule({
      'a.cjs': `require('${FOLDER}')\nexports.seen = require.resolve('${FOLDER}/part.js') in require.cache`,
    })
    const folder = join(file, '..', FOLDER)
    mkdirSync(folder, { recursive: true })
    writeFileSync(join(folder, 'index.js'), `export { value } from './part.js'`)
    writeFileSync(join(folder, 'part.js'), `exports.value = ${value}`)
    writeFileSync(join(folder, 'cycle.js'), `require('./part.js')`)
    expect([loadInNewProcess(file).seen, loadInNewProcess(file).seen]).toEqual([true, isEager])
  })
})
