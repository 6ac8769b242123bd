await import('./site.long.test.ts')
