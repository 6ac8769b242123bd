/** Runs a module in headless Chromium, if this machine has one. */

import { execFile } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { promisify } from 'node:util'

const NAMES = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable']

/** The path of Chromium: `CHROMIUM`, or the first on the PATH; undefined if there is none. */
export const chromium: string | undefined = [
  process.env['CHROMIUM'] ?? '',
  ...(process.env['PATH'] ?? '')
    .split(delimiter)
    .flatMap((folder) => NAMES.map((name) => join(folder, name))),
].find((path) => path !== '' && existsSync(path))

const FLAGS = [
  '--headless',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  // Chromium does not start in its sandbox as root.
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
]

const PAGE_MAX_BYTES = 1 << 26

/**
 * Opens a page that runs `script`, a module, and returns the text that it wrote into the body.
 *
 * @param files the files that the page may import, by path
 */
export const textOfPage = async (
  script: string,
  files: Readonly<Record<string, string>>,
): Promise<string> => {
  const server = createServer((request, response) => {
    const file = files[request.url ?? '']
    response.setHeader('content-type', file === undefined ? 'text/html' : 'text/javascript')
    response.end(file ?? `<!doctype html><body></body><script type="module">${script}</script>`)
  })
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve))
  const profile = mkdtempSync(join(tmpdir(), 'locksim-chromium-'))
  try {
    const { port } = server.address() as AddressInfo
    const { stdout } = await promisify(execFile)(
      chromium ?? 'chromium',
      [...FLAGS, `--user-data-dir=${profile}`, '--dump-dom', `http://127.0.0.1:${port}/`],
      { maxBuffer: PAGE_MAX_BYTES },
    )
    return /<body>([^]*?)<\/?(?:script|body)/.exec(stdout)?.[1] ?? ''
  } finally {
    server.close()
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 })
  }
}
