await import('./fuzz-progress.long.test.ts')
