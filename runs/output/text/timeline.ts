/** One run as lanes: who had the lock, what each client believed, and the data. Below them, the sentences of the brief report. */

import { numeral } from '#checkers'
import { distinctTimes } from '../../engine/plan/time-words.ts'
import { keysShown } from '../../explain/story/picture/job-spans.ts'
import { drawPicture } from '../../explain/story/picture/picture.ts'
import type { Picture } from '../../explain/story/picture/picture.ts'
import { nodesShown, serversShown } from '../../explain/story/picture/shown-nodes.ts'
import { stepsOf } from '../../explain/story/steps.ts'
import { storyStyleOf } from '../../explain/story/story-styles.ts'
import type { Story } from '../../explain/story/story.ts'
import { jobTableOf } from './job-story-text.ts'
import { runBrief } from './run-brief.ts'
import type { RunReportInput } from './run-report.ts'
import { legendLines } from './steps-text.ts'
import { briefRow, clashSign, rowLines } from './story-text.ts'
import { pageOf, printable } from './style.ts'
import type { Style } from './style.ts'
import { numbersLine, timesLine } from './timeline/timeline-axis.ts'
import type { Cells } from './timeline/lane-cells.ts'
import { chartOf } from './timeline/timeline-chart.ts'
import {
  clientLane,
  dataLane,
  jobLane,
  lockLane,
  participantLane,
  serverLane,
} from './timeline/lanes.ts'

const CLIENTS_MAX = 4
const KEYS_MAX = 2
const SERVERS_MAX = 2
const PARTICIPANTS_MAX = 4
const NAME_COLUMNS_MAX = 14

/** If the page would be too long, these are left out one by one: the times, the empty line, the lanes of servers, and the last empty line. */
const OPTIONAL = 3 + SERVERS_MAX

interface Lanes {
  readonly clients: readonly string[]
  readonly servers: readonly string[]
}

const lanesOf = (picture: Picture, leftOut: number): Lanes => ({
  clients: nodesShown(picture.setup.nodes.clients, picture, CLIENTS_MAX),
  servers:
    picture.about === 'commit'
      ? nodesShown(
          picture.setup.nodes.servers.flatMap(({ nodes }) => nodes),
          picture,
          PARTICIPANTS_MAX,
        )
      : serversShown(picture).slice(0, Math.max(0, SERVERS_MAX - Math.max(0, leftOut - 2))),
})

const lanesText = (picture: Picture, { rows }: Story, leftOut: number, style: Style): string => {
  const { clients, servers } = lanesOf(picture, leftOut)
  const keys = picture.operation ? keysShown(picture.operation, leftOut > 2 ? 0 : KEYS_MAX) : []
  const longest = Math.max(...['lock', ...keys, ...clients, ...servers].map(({ length }) => length))
  const nameColumns = Math.min(NAME_COLUMNS_MAX * (keys.length > 0 ? 1.5 : 1), longest + 2)
  const chart = chartOf(picture, rows, style, style.columns - nameColumns)
  const named = (name: string, line: Cells): string => {
    const shown = printable(name)
      .slice(0, nameColumns - 1)
      .padEnd(nameColumns)
    return `${clients.includes(name) ? chart.colourOf(name).bar(shown) : shown}${line.text()}`.trimEnd()
  }
  const { operation } = chart.picture
  const ofClients = (): readonly string[] =>
    operation
      ? [
          ...keys.map((key) => named(key, jobLane(chart, key, operation.keys))),
          ...clients.map((name) => named(name, jobLane(chart, name, operation.jobs))),
        ]
      : [
          named('lock', lockLane(chart)),
          ...clients.map((name) => named(name, clientLane(chart, name))),
          named('data', dataLane(chart)),
        ]
  const lanes =
    picture.about === 'commit'
      ? [...clients, ...servers].map((name) => named(name, participantLane(chart, name)))
      : [...ofClients(), ...servers.map((name) => named(name, serverLane(chart, name)))]
  const hidden = picture.setup.nodes.clients.length - clients.length
  return pageOf([
    ...lanes,
    named(hidden === 0 ? '' : `+${numeral(hidden)} more`, numbersLine(rows, chart)),
    ...(leftOut === 0 ? [named('', timesLine(rows, chart))] : []),
  ])
}

/** The sentences, with their numbers on the axis. */
const sentencesText = (story: Story, style: Style): string => {
  const { rows, clashes, nodes } = story
  const steps = stepsOf(story)
  const signs = rows.map((row, index) => steps[index]?.isHarm && clashSign(row, clashes))
  const lengthOf = (texts: readonly string[]): number =>
    Math.max(...texts.map(({ length }) => length))
  const numberColumns = String(rows.length).length
  const times = distinctTimes(rows.map(({ atMs }) => atMs))
  const timeColumns = lengthOf(times)
  const layout = {
    clients: nodes.filter(({ role }) => role === 'client').map(({ name }) => name),
    leadColumns: numberColumns + 1 + timeColumns + 2,
    // There is no board, only the column of the signs.
    boardColumns: 2,
    actorColumns: lengthOf(rows.map(({ actor }) => actor)) + 2,
    board: () => '',
  }
  return pageOf([
    ...legendLines({ steps, sign: signs.find(Boolean) }, style),
    ...rows.flatMap((row, index) => {
      const number = style.paint.strong(String(index + 1).padStart(numberColumns))
      const lead = (): string => `${number} ${times[index]?.padStart(timeColumns)}  `
      return rowLines(briefRow(row), signs[index], { ...layout, lead }, style)
    }),
  ])
}

const requestsText = (story: Story, style: Style): string => {
  const { head, linesOf } = jobTableOf(story, { ...style, columns: style.columns - 3 }, (row) =>
    clashSign(row, story.clashes),
  )
  const lines = story.rows.flatMap((row, index) =>
    linesOf(row, clashSign(row, story.clashes)).map(
      (line, at) => `${style.paint.strong(String(at === 0 ? index + 1 : '').padStart(2))} ${line}`,
    ),
  )
  return pageOf([`   ${style.paint.dim(head)}`, ...lines])
}

/** The timeline of a run. */
export const runTimeline = (input: RunReportInput, style: Style): string => {
  const picture = drawPicture(input, input.story)
  const show = (highlights: Story, leftOut: number): string => {
    const lanes = lanesText(picture, highlights, leftOut, style)
    const text = `${lanes}${leftOut < 2 ? '\n' : ''}${(picture.operation ? requestsText : sentencesText)(highlights, style)}`
    return leftOut === OPTIONAL ? text.trimEnd() : text
  }
  const rows = storyStyleOf(input.story.setup).keyMoments
  return runBrief(input, style, { show, rows, optional: OPTIONAL })
}
