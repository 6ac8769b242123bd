import { expect, it } from 'vitest'
import { versionWithFirstDefaults } from './earlier-defaults.ts'

it('names the release before the first change of a default, in which the lock existed', () => {
  expect(['dynamodb-lease', 'laravel-scheduler'].map(versionWithFirstDefaults)).toEqual([
    '0.1.0',
    '0.2.0',
  ])
})
