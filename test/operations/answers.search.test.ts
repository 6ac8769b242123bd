await import('./answers.long.test.ts')
