/** Workflow commands: lines that GitHub Actions executes. Annotations are such lines, and all other text must not look like one. */

import { env } from 'node:process'
import { printable, printableLines } from '../../engine/plan/printable.ts'
import { shortened } from './shortened.ts'
import type { Place } from './place.ts'

// Parsing and limits are those of GitHub's runner: `ActionCommand.cs` and `ExecutionContext.cs` in https://github.com/actions/runner.

/** The runner drops further errors of a step. */
const ANNOTATIONS_MAX = 10
/** The runner cuts longer messages. */
const MESSAGE_MAX = 4_096
/** The maximum for a title in GitHub's API for checks. */
const TITLE_MAX = 255

// Escaped like in GitHub's own toolkit: a message must not end its line, nor a property its value.
const escaped = (text: string): string =>
  text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A')

const escapedProperty = (text: string): string =>
  escaped(text).replaceAll(':', '%3A').replaceAll(',', '%2C')

/** An error or a warning at a line of a file, or of the step as a whole. */
export interface Annotation {
  readonly place?: Place
  readonly title: string
  readonly message: string
  readonly level?: 'warning'
}

const annotationLine = ({ place, title, message, level }: Annotation): string => {
  const properties = Object.entries({
    ...(place === undefined ? {} : { file: place.file, line: String(place.line) }),
    title: shortened(printable(title), TITLE_MAX),
  }).map(([name, value]) => `${name}=${escapedProperty(value)}`)
  const text = shortened(printableLines(message), MESSAGE_MAX)
  return `::${level ?? 'error'} ${properties.join(',')}::${escaped(text)}\n`
}

/** A line for each title, with its place or how often it occurs. */
const listOf = (annotations: readonly Annotation[]): readonly string[] =>
  [...new Set(annotations.map(({ title }) => title))].map((title) => {
    const own = annotations.filter((one) => one.title === title)
    if (own.length > 1) return `${title} (${own.length} times)`
    const place = own[0]?.place
    return place === undefined ? title : `${title} (${place.file}:${place.line})`
  })

/** The lines that GitHub Actions shows as annotations, the most important ones first. If there are too many, the last one lists the rest. */
export const annotationLines = (annotations: readonly Annotation[]): string => {
  if (annotations.length <= ANNOTATIONS_MAX) return annotations.map(annotationLine).join('')
  const shown = annotations.slice(0, ANNOTATIONS_MAX - 1)
  const rest = annotations.slice(ANNOTATIONS_MAX - 1)
  const summary = {
    ...(rest.every(({ level }) => level === 'warning') && { level: 'warning' as const }),
    title: `and ${rest.length} more`,
    message: [
      `and ${rest.length} more; the log of this step describes all of them:`,
      ...listOf(rest),
    ].join('\n'),
  }
  return [...shown, summary].map(annotationLine).join('')
}

/** Whether GitHub Actions reads the output of this process. */
export const isInWorkflow = (): boolean => env['GITHUB_ACTIONS'] === 'true'

/**
 * The same text without workflow commands. GitHub executes `::name::` at the beginning of a line, also after spaces, and
 * `##[name]` anywhere in it.
 */
export const withoutCommands = (text: string): string =>
  text.replace(/^([^\S\r\n]*):(?=:)/gmu, '$1: ').replace(/#(?=#\[)/g, '# ')
