#!/usr/bin/env node
// The committed executable: the build writes its output without the executable bit, git keeps it.
const main = new URL('../dist/bundle/main.js', import.meta.url).href
try {
  await import(main)
} catch (error) {
  if (error?.code !== 'ERR_MODULE_NOT_FOUND' || String(error.url) !== main) throw error
  console.error('This clone of locksim is not built. Run "npm ci" in it.')
  process.exitCode = 2
}
