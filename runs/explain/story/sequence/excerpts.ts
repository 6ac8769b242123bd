/** The lines of code around those that a run names. A page gets no others. */

import type { AnyAlgorithm } from '#algorithms'
import { currentHost } from '../../../engine/plan/host.ts'
import { moduleOf } from '../../../engine/plan/loaded.ts'
import type { SequenceDiagram } from './sequence-data.ts'
import { linesAround, placeOf } from './source-place.ts'

/** A longer line is minified. */
const LENGTH_MAX = 300

/** A run knows the secrets of its environment. Source may also have some that are written into it. */
const SECRET_LITERAL =
  /((?:password|passwd|secret|api_?key|auth(?:orization|_?token)|access_?(?:key|token)|private_?key)\w*['"]?\s*(?:[:=]|\?\?|\|\|)\s*)(['"`])(?:\\.|(?!\2).)+\2/gi

/** `places` must come from a run of this lock. A saved trace could name any file. */
export const readExcerpts = (
  lock: AnyAlgorithm,
  places: readonly (string | undefined)[],
): SequenceDiagram['sources'] => {
  const mask = lock.realCode?.hooks.mask ?? ((text: string) => text)
  const files = new Map<string, readonly string[]>()
  const linesOf = (file: string): readonly string[] => {
    const { lines = [] } = currentHost().readSource(moduleOf(lock), file) ?? {}
    const masked = mask(lines.join('\n')).replaceAll(SECRET_LITERAL, '$1$2<secret>$2').split('\n')
    // After a secret of several lines, the numbers would be wrong.
    return masked.length === lines.length ? masked : []
  }
  const excerpts = new Map<string, Record<number, string>>()
  for (const text of new Set(places)) {
    const place = placeOf(text)
    if (place === undefined) continue
    const lines = files.get(place.file) ?? linesOf(place.file)
    files.set(place.file, lines)
    if ((lines[place.line - 1]?.length ?? Infinity) > LENGTH_MAX) continue
    const excerpt = excerpts.get(place.file) ?? {}
    excerpts.set(place.file, excerpt)
    for (const number of linesAround(place.line)) {
      const line = lines[number - 1]?.replaceAll('\t', '  ')
      if (line !== undefined) excerpt[number] = line.length > LENGTH_MAX ? '…' : line
    }
  }
  return Object.fromEntries(excerpts)
}

/** Only the lines that the page shows for one of these places. */
export const excerptsFor = (
  all: SequenceDiagram['sources'],
  places: readonly string[],
): SequenceDiagram['sources'] => {
  const shown = new Map<string, Record<number, string>>()
  for (const { file, line } of [...new Set(places)].flatMap((text) => placeOf(text) ?? [])) {
    if (!Object.hasOwn(all, file)) continue
    const lines = linesAround(line).flatMap((number) => {
      const text = all[file]?.[number]
      return text === undefined ? [] : [[number, text] as const]
    })
    shown.set(file, { ...shown.get(file), ...Object.fromEntries(lines) })
  }
  return Object.fromEntries(shown)
}
