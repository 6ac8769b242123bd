/** `--html` and `--open`: the run as a page for the browser. */

import {
  closeSync,
  existsSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  statSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import type { WithAnswer } from '../../runs/explain/answer/run-answer.ts'
import { closestRunFrom } from '../../runs/commands/play/closest-run.ts'
import { runPageOf } from '../../runs/commands/play/run-page.ts'
import type { ClosestRun } from '../../runs/commands/play/run-page.ts'
import { fileNamesOf } from '../../runs/files/counterexample-file.ts'
import { OWNER, removeLeftovers } from '../../runs/files/leftovers.ts'
import { fileError, writeWhole } from '../../runs/files/text-file.ts'
import { InputError } from '../../runs/engine/plan/errors.ts'
import { pageText } from '../../runs/output/html/page-text.ts'
import { openInBrowser } from './browser.ts'
import { EVENTS_SHOWN_MAX } from '../options/events-shown.ts'
import { inspected } from '../../runs/explain/story/inspected.ts'
import type { PictureInput } from '../../runs/explain/story/picture/picture.ts'
import { searchSimilar } from '../results/search-similar.ts'
import type { Headline } from '../../runs/explain/story/picture/headline.ts'

export interface HtmlOptions {
  readonly html?: string
  readonly open?: boolean
  readonly compare?: boolean
}

/** Where to write the page, and what to do with it. */
export interface HtmlTarget {
  readonly path: string
  readonly open: boolean
  /** Whether to add the closest run that did not fail. */
  readonly compare: boolean
}

/** How the name of the folder for a page begins that is only opened. The browser may load it again long after the command. */
const PAGE = 'locksim-page-'
const PAGE_KEPT_MS = 24 * 60 * 60 * 1_000

const PAGE_BEGINS = '<!doctype html>'

/** Fails if the file cannot be written, or is something else than a page, such as the trace to show. Leaves everything as it was. */
const tryToOpen = (path: string): void => {
  const isNew = !existsSync(path)
  closeSync(openSync(path, 'a'))
  if (isNew) rmSync(path)
  else if (statSync(path).isFile() && !readFileSync(path, 'utf8').startsWith(PAGE_BEGINS)) {
    throw new InputError(`${path} exists and is not a page; choose another name`)
  }
}

const attempt = (path: string, act: () => void): void => {
  try {
    act()
  } catch (error) {
    throw error instanceof InputError ? error : fileError('write the page', path, error)
  }
}

/**
 * The target for these options, checked before the run; undefined if no page is wanted.
 *
 * @throws InputError if the file cannot be written
 */
export const htmlTarget = (
  { html, open = false, compare = false }: HtmlOptions,
  algorithm: string,
): HtmlTarget | undefined => {
  if (html !== undefined) {
    attempt(html, () => tryToOpen(html))
    return { path: html, open, compare }
  }
  if (!open) return undefined
  const { lock } = fileNamesOf({ algorithm, guarantee: '' })
  removeLeftovers(tmpdir(), (name) => name.startsWith(PAGE), PAGE_KEPT_MS)
  const folder = mkdtempSync(join(tmpdir(), `${PAGE}${OWNER}-`))
  return { path: join(folder, `${lock}.html`), open, compare }
}

/** The closest run that did not fail, or why there is none. */
const closestOr = async (input: WithAnswer<PictureInput>): Promise<ClosestRun | string> => {
  const { algorithm, plan, answer } = input
  if (algorithm === undefined) return 'not compared: a similar run did not end'
  const [main] = answer.findings
  const ended = main && (await searchSimilar(algorithm, 'closest', plan, main.guarantee))
  if (ended !== undefined && 'lockError' in ended) {
    return `not compared: in a similar run, the code of the lock ${ended.lockError.message}`
  }
  return ended?.answer
    ? closestRunFrom(input, ended.answer, algorithm)
    : 'no similar run to compare with'
}

/** Writes the page of a run, opens it if requested, and returns the line that says where it is. `heading` replaces that of the run. */
export const writeHtml = async (
  input: WithAnswer<PictureInput>,
  repeat: string,
  { path, open, compare }: HtmlTarget,
  heading?: Pick<Headline, 'text' | 'detail'>,
): Promise<string> => {
  const events = input.events.slice(0, EVENTS_SHOWN_MAX)
  const shown = inspected({ ...input, events })
  const closest = compare ? await closestOr(shown) : undefined
  const whyNone = typeof closest === 'string' ? [closest] : []
  const page = runPageOf(shown, {
    repeat,
    closest: typeof closest === 'string' ? undefined : closest,
  })
  const headline = { ...page.picture.headline, ...heading }
  writeWhole(path, pageText({ ...page, picture: { ...page.picture, headline } }))
  const why = open ? await openInBrowser(resolve(path)) : undefined
  const notes = [
    ...(events.length < input.events.length ? [`only the first ${events.length} events`] : []),
    ...whyNone,
    ...(why === undefined ? [] : [`not opened: ${why}`]),
  ]
  return `html:  ${path}${notes.length === 0 ? '' : ` (${notes.join('; ')})`}\n`
}
