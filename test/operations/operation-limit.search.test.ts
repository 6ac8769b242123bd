await import('./operation-limit.long.test.ts')
