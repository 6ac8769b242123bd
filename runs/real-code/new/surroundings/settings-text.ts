/** Writes the chosen environment and mocks as source text, and as sentences for the user. */

import { stringLiteral } from '../text.ts'
import type { EnvChoice } from './choose-env.ts'
import type { ChosenMock } from './choose-mocks.ts'

type Env = ReadonlyMap<string, EnvChoice>
type Mocks = ReadonlyMap<string, ChosenMock>

const objectText = (properties: readonly string[]): string =>
  properties.length === 0
    ? '{}'
    : `{\n${properties.map((each) => `  ${each.replaceAll('\n', '\n  ')},\n`).join('')}}`

const keyText = (name: string): string => (/^[a-z_]\w*$/i.test(name) ? name : stringLiteral(name))

const mockText = (mock: ChosenMock): string => {
  if (mock.kind === 'source') return `() => require(${stringLiteral(mock.file)})`
  if (mock.kind !== 'index') return "'stub'"
  // Getters, because these files may import the index file themselves.
  const getters = mock.exports.map(
    ([key, { file, name }]) =>
      `get ${keyText(key)}() { return require(${stringLiteral(file)})${name === '*' ? '' : `.${name}`} }`,
  )
  return `() => (${objectText(getters)})`
}

/** @param hidesEnvFile whether `env` is needed even if it is empty */
export const settingsText = (env: Env, mocks: Mocks, hidesEnvFile: boolean): readonly string[] => {
  const variables = [...env].map(
    ([name, { value, source }]) =>
      `${keyText(name)}: ${source === 'identity' ? 'crypto.randomUUID()' : stringLiteral(value)}`,
  )
  const replaced = [...mocks].map(([key, mock]) => `${stringLiteral(key)}: ${mockText(mock)}`)
  return [
    ...(env.size > 0 || hidesEnvFile ? [`env: ${objectText(variables)}`] : []),
    ...(mocks.size > 0 ? [`mocks: ${objectText(replaced)}`] : []),
  ]
}

export const importLine = (id: string): string => `import ${stringLiteral(id)}`

export const importsText = (mocks: Mocks): readonly string[] =>
  [
    ...new Set([...mocks.values()].flatMap((mock) => (mock.kind === 'index' ? mock.imports : []))),
  ].map(importLine)

const SENTENCES: Readonly<Record<EnvChoice['source'] | ChosenMock['kind'], string>> = {
  address: 'These environment variables point to simulated servers',
  switch: 'Switched on',
  example: "Taken from the project's example of .env",
  invented: 'Set to an invented value',
  identity: 'Set to a different value in each process',
  monitoring: 'Monitoring is replaced by a stub',
  migrations: 'Migrations are skipped by a stub',
  missing: 'Not found, and replaced by a stub',
  failing: 'Does not load in a simulated process, and is replaced by a stub',
  refused: 'Does what a simulated process cannot, and is replaced by a stub',
  source: 'Not built, and loaded from its source',
  index: 'Replaced by the files that define the imported names',
}

/** One sentence for each kind of guess. Numbers are shown, because they may be the TTL. */
export const guessesText = (env: Env, mocks: Mocks): readonly string[] => {
  const all = [
    ...[...env].map(([name, { source, value }]) => ({
      kind: source,
      name: source !== 'address' && /^\d{1,10}$/.test(value) ? `${name}=${value}` : name,
    })),
    ...[...mocks].map(([name, mock]) => ({
      kind: mock.kind,
      name: 'note' in mock && mock.note ? `${name} (${mock.note})` : name,
    })),
  ]
  return Object.entries(SENTENCES).flatMap(([kind, start]) => {
    const names = all.filter((each) => each.kind === kind).map(({ name }) => name)
    return names.length === 0 ? [] : `${start}: ${names.join(', ')}.`
  })
}
