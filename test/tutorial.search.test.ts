await import('./tutorial.long.test.ts')
