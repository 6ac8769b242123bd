/** Brings documents of earlier releases up to date, one version of their format at a time. */

import { FIRST_VERSION } from '../engine/plan/earlier-defaults.ts'
import { InputError } from '../engine/plan/errors.ts'

/** Any document with a format. */
type Document = Readonly<Record<string, unknown>>

/** Release 7df8c2d called an untested guarantee vacuous. */
const verdictNow = (verdict: unknown): unknown => (verdict === 'vacuous' ? 'untested' : verdict)

/** The changes from one version of a format to the next. */
const STEPS: Readonly<Record<string, (document: Document) => Document>> = {
  'locksim-counterexample/1': ({ promise, ...rest }) => ({ ...rest, guarantee: promise }),
}

/** Changes the objects of a list. Everything else stays, and is refused when the document is read. */
const changed = (list: unknown, change: (document: Document) => Document): readonly unknown[] =>
  (Array.isArray(list) ? list : []).map((one: unknown) =>
    typeof one === 'object' && one !== null ? change(one as Document) : one,
  )

/** The verdicts of all locks of a folder, which had one file in that release, as the files that each lock has. */
export const recordsIn = (document: unknown): readonly unknown[] =>
  changed((document as Document)['locks'], ({ algorithm, promises, ...verdicts }) => {
    const guarantees = Object.fromEntries(
      Object.entries(promises ?? {}).map(([name, verdict]) => [name, verdictNow(verdict)]),
    )
    return { format: 'locksim-record/1', algorithm, verdicts: { ...verdicts, guarantees } }
  })

/** The last line of a trace. */
export const traceEndNow = (value: unknown): unknown => {
  const { end } = value as { readonly end?: { readonly verdicts?: unknown } }
  if (!Array.isArray(end?.verdicts)) return value
  const verdicts = changed(end.verdicts, ({ promise, ...rest }) =>
    promise === undefined
      ? rest
      : { guarantee: promise, ...rest, verdict: verdictNow(rest['verdict']) },
  )
  return { ...(value as object), end: { ...end, verdicts } }
}

/** Name and version of a format: `locksim-trace/2`. */
const partsOf = (format: string): readonly [name: string, version: number] => {
  const [name = '', version] = format.split('/')
  return [name, Number(version)]
}

/** The format that a document declares; undefined if it has none. */
export const formatIn = (value: unknown): string | undefined =>
  typeof value === 'object' &&
  value !== null &&
  'format' in value &&
  typeof value.format === 'string'
    ? value.format
    : undefined

/** Whether a value is a document of this kind, such as `locksim-counterexample`, in any version. */
export const isDocument = (value: unknown, name: string): boolean =>
  partsOf(formatIn(value) ?? '')[0] === name

/** The version of locksim that wrote a plan or a counterexample; undefined if the document does not tell. */
export const writerOf = (document: unknown): string | undefined => {
  const { locksim } = document as Document
  if (typeof locksim === 'string') return locksim
  return formatIn(document) === 'locksim-counterexample/1' ? FIRST_VERSION : undefined
}

/**
 * The same document in today's version of its format. Other values stay as they are.
 *
 * @throws InputError if a newer version of locksim wrote it
 */
export const upToDate = (where: string, value: unknown, format: string): unknown => {
  const [name, current] = partsOf(format)
  const found = formatIn(value)
  const [kind, version] = partsOf(found ?? '')
  if (kind !== name) return value
  if (version > current) {
    throw new InputError(
      `${where}: written by a newer version of locksim (${found}; this version reads ${format} and older ones). Update locksim to read it`,
    )
  }
  let document = value as Document
  for (let number = version; number < current; number++) {
    const step = STEPS[`${name}/${number}`]
    if (step === undefined) return value
    document = { ...step(document), format: `${name}/${number + 1}` }
  }
  return document
}
