/** The verdicts: violated ones first, each with its evidence, its explanation and the events that clash. */

import type { Picture, PictureVerdict } from '../../../explain/story/picture/picture.ts'
import { momentText, pageSentence } from '../words.ts'

const GROUPS = [
  { verdict: 'violated', sign: '✗' },
  { verdict: 'inconclusive', sign: '?' },
  { verdict: 'held', sign: '✓' },
  { verdict: 'untested', sign: '?' },
  { verdict: 'not offered', sign: '–' },
] as const

/** The signs of violations: two at once, and nobody gets in. */
export const KINDS = { safety: '✗', liveness: '⊘', coverage: '?' } as const

const Violated = ({
  one,
  picture: { setup, moments },
  onChoose,
}: {
  readonly one: PictureVerdict
  readonly picture: Picture
  readonly onChoose: (index: number) => void
}) => (
  <details class={one.decides ? 'harm' : 'aside'}>
    <summary>
      <b>
        {KINDS[one.kind]} {one.guarantee}
      </b>{' '}
      {one.isDocumented
        ? `violated, although documented by ${setup.lock.name}`
        : one.decides
          ? 'violated'
          : `violated, but not documented by ${setup.lock.name}`}
    </summary>
    <p>{pageSentence(one.evidence, true)}.</p>
    <ol>
      {one.proof.map((sentence) => (
        <li>{pageSentence(sentence, true)}</li>
      ))}
    </ol>
    {one.clash.length > 0 && (
      <p>
        Events:{' '}
        {one.clash.map((index) => (
          <button type="button" onClick={() => onChoose(index)}>
            {momentText(moments[index]?.atMs ?? 0, true)}
          </button>
        ))}
      </p>
    )}
  </details>
)

/** All verdicts of a run. */
export const Verdicts = ({
  picture,
  onChoose,
}: {
  readonly picture: Picture
  readonly onChoose: (index: number) => void
}) => {
  const lock = picture.setup.lock.name
  return (
    <section class="verdicts" aria-label="Verdicts">
      {GROUPS.map(({ verdict, sign }) => {
        const group = picture.verdicts.filter((one) => one.verdict === verdict)
        if (group.length === 0) return null
        if (verdict === 'violated') {
          return group
            .toSorted((one, other) => Number(other.decides) - Number(one.decides))
            .map((one) => (
              <Violated key={one.guarantee} one={one} picture={picture} onChoose={onChoose} />
            ))
        }
        return (
          <p key={verdict}>
            <b>
              {sign} {verdict}
            </b>{' '}
            {group.map((one, index) => (
              <>
                {index > 0 && ', '}
                <span title={one.evidence}>
                  {one.guarantee}
                  {one.isDocumented && '*'}
                </span>
              </>
            ))}
          </p>
        )
      })}
      {picture.verdicts.some(({ isDocumented }) => isDocumented) && (
        <p class="note">* documented by {lock}</p>
      )}
    </section>
  )
}
