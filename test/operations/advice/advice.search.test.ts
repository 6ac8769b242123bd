await import('./advice.long.test.ts')
