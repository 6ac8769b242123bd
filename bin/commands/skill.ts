/** `skill`: one page for coding agents. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { PACKAGE_FOLDER } from '../../runs/files/version.ts'
import { withoutDownload } from '../../runs/engine/plan/repeat.ts'
import { asCalledHere } from '../terminal/called.ts'
import { defineCommand } from '../command.ts'

export const command = defineCommand({
  example: 'npx locksim skill > SKILL.md',
  declare: () => undefined,
  async run(_names, _options, io) {
    const page = readFileSync(join(PACKAGE_FOLDER, 'docs/reference/skill.md'), 'utf8')
    io.out(withoutDownload(asCalledHere(page)))
    return 0
  },
})
