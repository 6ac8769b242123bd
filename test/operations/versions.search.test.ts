await import('./versions.long.test.ts')
