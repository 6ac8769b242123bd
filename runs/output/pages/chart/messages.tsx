/** The requests to the servers of the lock, each with its reply. */

import type { Message } from '../../../explain/story/picture/message-lines.ts'
import { laneOf } from './drawing.ts'
import type { Drawing } from './drawing.ts'

/** More messages than this would only be a grey area. */
const MESSAGES_MAX = 400

const Line = ({ drawing, message }: { readonly drawing: Drawing; readonly message: Message }) => {
  const from = laneOf(drawing, message.from)
  const to = laneOf(drawing, message.to)
  if (from === undefined || to === undefined) return null
  const { x } = drawing.scale
  const { sentMs, arrivedMs, repliedMs, text } = message
  const start = from.top
  const end = to.top + to.height / 2
  const points = (fromMs: number, y1: number, toMs: number, y2: number) => ({
    x1: x(fromMs),
    y1,
    x2: x(toMs),
    y2,
  })
  if (arrivedMs === undefined) {
    const half = (start + end) / 2
    return (
      <line {...points(sentMs, start, sentMs, half)} class="message lost">
        <title>{`${text}: never arrives`}</title>
      </line>
    )
  }
  return (
    <>
      <line {...points(sentMs, start, arrivedMs, end)} class="message">
        <title>{text}</title>
      </line>
      <circle cx={x(arrivedMs)} cy={end} r={2.5} class="arrival" />
      {repliedMs !== undefined && (
        <line {...points(arrivedMs, end, repliedMs, start)} class="message reply" />
      )}
    </>
  )
}

/** The messages in view. */
export const Messages = ({ drawing }: { readonly drawing: Drawing }) => {
  const { view, picture } = drawing
  const shown = picture.messages.filter(
    ({ sentMs, arrivedMs = sentMs, repliedMs = arrivedMs }) =>
      sentMs <= view.toMs && repliedMs >= view.fromMs,
  )
  return (
    <>
      {shown.slice(0, MESSAGES_MAX).map((message) => (
        <Line drawing={drawing} message={message} />
      ))}
    </>
  )
}
