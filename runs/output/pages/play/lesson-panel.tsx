/** The present step of the lesson: what to do, or what was learnt. */

import { LESSON } from './lesson.ts'
import type { Attempt, LessonStep } from './lesson.ts'

/** The panel. Steps are counted from 1. */
export const LessonPanel = ({
  number,
  isDone,
  attempt,
  onStep,
  onLeave,
}: {
  readonly number: number
  readonly isDone: boolean
  readonly attempt: Attempt
  readonly onStep: (number: number) => void
  readonly onLeave: () => void
}) => {
  const step = LESSON[number - 1] as LessonStep
  const hint = isDone ? undefined : step.hint?.(attempt)
  const isLast = number === LESSON.length
  return (
    <section class={isDone ? 'lesson done' : 'lesson'} aria-label="Lesson">
      <p aria-live="polite">
        <b class="step">
          {isDone ? '✓ ' : ''}Step {number} of {LESSON.length}
        </b>{' '}
        {isDone ? (
          step.learnt
        ) : (
          <>
            {step.about} <b>{step.task}</b>
          </>
        )}
        {hint !== undefined && <span class="hint"> {hint}</span>}
      </p>
      <p>
        {!isLast && (
          <button type="button" class={isDone ? 'primary' : ''} onClick={() => onStep(number + 1)}>
            {isDone ? 'Next step' : 'Skip'}
          </button>
        )}{' '}
        {number > 1 && !isDone && (
          <button type="button" onClick={() => onStep(number - 1)}>
            Back
          </button>
        )}{' '}
        <button type="button" onClick={onLeave}>
          {isLast && isDone ? 'End the lesson' : 'Leave the lesson'}
        </button>
      </p>
    </section>
  )
}
