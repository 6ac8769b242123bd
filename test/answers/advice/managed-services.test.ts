import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { checkStated } from '../../../runs/engine/plan/service-options.ts'

const [, REDIS = '', POSTGRES = ''] = readFileSync(
  'docs/real-code/managed-services.md',
  'utf8',
).split(/^## /m)

describe('the page on managed services', () => {
  it.each([
    ['redis-set-px', REDIS],
    ['postgres-advisory', POSTGRES],
  ])('names only facts that %s accepts', (lock, section) => {
    const facts = [...section.matchAll(/`(\w+)=([^`]+)`/g)]
    expect(facts.length).toBeGreaterThan(8)
    for (const [, name = '', value = ''] of facts) {
      const stated = { [name]: /^\d+$/.test(value) ? Number(value) : value }
      expect(() => checkStated('--service', [algorithmNamed(lock)], stated)).not.toThrow()
    }
  })
})
