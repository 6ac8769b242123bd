/** `list`: all names that locksim knows. */

import { oneOfWords } from '../../runs/plans/random/request.ts'
import { catalogue } from '../../runs/output/json/catalogue.ts'
import type { CatalogueSection } from '../../runs/output/json/catalogue.ts'
import { catalogueList } from '../../runs/output/text/catalogue-list.ts'
import { defineCommand } from '../command.ts'
import { writeJson } from '../terminal/io.ts'
import { styleOf, writePage } from '../terminal/paint.ts'

const SECTIONS = ['algorithms', 'scenarios', 'faults', 'checkers', 'classes', 'sequences'] as const
/** Other common names of sections. */
const ALIASES: Readonly<Record<string, string>> = { locks: 'algorithms', guarantees: 'checkers' }

export const command = defineCommand<{ readonly json?: boolean }>({
  example: 'npx locksim list algorithms',
  declare(command) {
    command
      .argument('[section]', `one of ${SECTIONS.join(', ')}; all if left out`)
      .option('--json', 'print the result as JSON')
  },
  async run([word], { json }, io) {
    const section: CatalogueSection | undefined =
      word === undefined ? undefined : oneOfWords('section', ALIASES[word] ?? word, SECTIONS)
    if (json === true) {
      const all = catalogue()
      const listed = section === undefined ? all : { [section]: all[section] }
      writeJson({ format: 'locksim-list/1', ...listed }, io)
      return 0
    }
    writePage(catalogueList(section, styleOf(io)), io)
    return 0
  },
})
