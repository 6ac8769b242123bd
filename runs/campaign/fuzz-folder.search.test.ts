await import('./fuzz-folder.long.test.ts')
