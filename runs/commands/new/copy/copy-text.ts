/** Writes a built-in model and its helpers as one file that imports only `locksim`. */

// Helpers are copied and not exported, so that users can change them, and so can later versions of locksim.

import { basename } from 'node:path'
import { wrap } from '../../../engine/plan/wrap.ts'
import { nameIn, nodesIn } from '../../../files/syntax-tree.ts'
import { VERSION } from '../../../files/version.ts'
import type { Names } from '../new-names.ts'
import { freeNamesIn } from './free-names.ts'
import { partsOf } from './model-parts.ts'
import type { ModelParts } from './model-parts.ts'
import { meaningOf, sourceOf } from './model-source.ts'
import type { ModelPart, Link } from './model-source.ts'
import { isPeers } from '#algorithms'
import { algorithmNamed } from '../../../engine/plan/resolve.ts'

const COLUMNS = 100

type NewNames = ReadonlyMap<ModelPart | Link | undefined, string>

/** The name of each part in the copy. If two files have used the same one, that of the helper gets a number. */
const newNamesOf = ({ model, copied, imported }: ModelParts, variable: string): NewNames => {
  const names = new Map([...imported].map(([part, { name }]) => [part, name]))
  const written = new Set(copied.flatMap(({ node }) => nodesIn(node).map(nameIn)))
  for (const part of new Set([model, ...copied.toReversed()])) {
    const taken = new Set(names.values())
    const wanted = part === model ? variable : part.name
    let name = wanted
    for (let number = 2; taken.has(name) || (name !== wanted && written.has(name)); number++)
      name = `${wanted}${number}`
    names.set(part, name)
  }
  return names
}

const codeOf = ({ file, node }: ModelPart, names: NewNames): string => {
  const { text } = sourceOf(file)
  const places = freeNamesIn(node).toSorted((one, other) => one.node.start! - other.node.start!)
  let code = ''
  let from = node.start!
  for (const { node: used, isShorthand } of places) {
    const name = names.get(meaningOf(file, used.name)) ?? used.name
    if (name === used.name) continue
    code += `${text.slice(from, used.start!)}${isShorthand ? `${used.name}: ` : ''}${name}`
    from = used.start! + used.name.length
  }
  return code + text.slice(from, node.end!)
}

const importLines = ({ imported }: ModelParts): readonly string[] =>
  [false, true].flatMap((isType) => {
    const links = [...new Set(imported.values())].filter((link) => link.isType === isType)
    const names = links.map(({ name }) => name).sort()
    const start = isType ? 'import type {' : 'import {'
    const line = `${start} ${names.join(', ')} } from 'locksim'`
    if (line.length <= COLUMNS) return names.length === 0 ? [] : [line]
    return [start, ...names.map((name) => `  ${name},`), `} from 'locksim'`]
  })

const commentLines = (start: string, text: string): readonly string[] =>
  wrap(text, COLUMNS - start.length).map((line) => `${start}${line}`)

/** The definition under its new name. Only built-in locks are canaries. */
const ownDefinition = (code: string, original: string, name: string): string =>
  `export ${code}`
    .replace(/^ {2}canary: true,\r?\n/m, '')
    .replace(
      `name: '${original}',`,
      `name: '${name}',\n  // A seed selects the same faults as for the original.\n  drawnAs: '${original}',`,
    )

/** The text of the file. `original` is the name of a built-in model. */
export const copyText = (original: string, { name, variable }: Names): string => {
  const parts = partsOf(original)
  const { model, copied } = parts
  const names = newNamesOf(parts, variable)
  const files = [...new Set(copied.map(({ file }) => file))]
  const textOf = (part: ModelPart): string => {
    const code = codeOf(part, names)
    return part.before + (part === model ? ownDefinition(code, original, name) : code)
  }
  const sections = files.flatMap((file) => {
    const title =
      file === model.file ? 'The model itself.' : `From ${basename(file)}. ${sourceOf(file).about}`
    const texts = copied.filter((part) => part.file === file).map(textOf)
    const heading = files.length === 1 ? [] : [...commentLines('// --- ', title), '']
    return [...heading, texts.join('').trim(), '']
  })
  const origin = `A copy of ${original} from locksim ${VERSION} (MIT licence). Start reading at \`${names.get(model)}\`.`
  return [
    '/**',
    ...commentLines(' * ', sourceOf(model.file).about),
    ' *',
    ...commentLines(' * ', origin),
    ` * How a model works: node_modules/locksim/docs/guides/${isPeers(algorithmNamed(original)) ? 'peers' : 'write-a-model'}.md`,
    ' */',
    '',
    ...importLines(parts),
    '',
    ...sections,
  ].join('\n')
}
