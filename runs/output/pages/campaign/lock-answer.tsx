/** One lock on the page of a campaign: is it safe, the worst that happens, what to change, and then the evidence. */

import type { ListedViolation, LockSection, SignedText } from '../../html/campaign-page.ts'
import { capitalised } from '../../../explain/story/wording.ts'
import { pageSentence } from '../words.ts'
import { FixedPicture } from './fixed-picture.tsx'

/** A sentence behind its sign. */
export const Signed = ({ said, href }: { readonly said: SignedText; readonly href?: string }) => (
  <>
    <span class={said.isHarm ? 'verdict harm' : 'verdict'} aria-hidden="true">
      {said.sign}
    </span>{' '}
    {href === undefined ? said.text : <a href={href}>{said.text}</a>}
  </>
)

/** The command that repeats a campaign. */
export const Again = ({ command }: { readonly command: string }) => (
  <p class="again">
    Repeat the campaign: <code>{command}</code>
  </p>
)

/** What limits the meaning of a headline. */
export const Caveats = ({ caveats }: Pick<LockSection, 'caveats'>) => (
  <>
    {caveats.map((said) => (
      <p class="caveat">
        <Signed said={said} />
      </p>
    ))}
  </>
)

const linkTo = ({ file }: ListedViolation): { readonly href?: string } =>
  file === undefined ? {} : { href: encodeURIComponent(file) }

const Fix = ({ of: { fix } }: { readonly of: ListedViolation }) =>
  fix === undefined ? null : (
    <p class="fix">
      <b>Fix:</b> {capitalised(fix)}.
    </p>
  )

const Requests = ({ of: { evidence } }: { readonly of: ListedViolation }) =>
  evidence.length === 0 ? null : (
    <pre class="evidence" tabIndex={0}>
      {evidence.join('\n')}
    </pre>
  )

const Profile = ({ profile }: Pick<LockSection, 'profile'>) =>
  profile === undefined ? null : (
    <table class="profile">
      <caption>{profile.title}</caption>
      <tbody>
        {profile.rows.map(([label, text]) => (
          <tr>
            <th scope="row">{label}</th>
            <td>{text}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )

const Violation = ({ one }: { readonly one: ListedViolation }) => (
  <li>
    <b>
      <Signed said={one} {...linkTo(one)} />
    </b>
    <p>{pageSentence(one.cause)}.</p>
    <Requests of={one} />
    <Fix of={one} />
    <p class="note">{one.note}</p>
  </li>
)

/** The section of a lock. `level` is that of its heading. */
export const LockAnswer = ({
  lock: { headline, verdicts, caveats, worst, picture, profile, notes, groups, coverage, again },
  id,
  level,
}: {
  readonly lock: LockSection
  readonly id: string
  readonly level: 1 | 2
}) => {
  const [Title, Heading] = level === 1 ? (['h1', 'h2'] as const) : (['h2', 'h3'] as const)
  const isDefective = (worst?.evidence.length ?? 0) > 0
  return (
    <article id={id}>
      <Title class="answer">
        <Signed said={headline} />
      </Title>
      <Caveats caveats={verdicts} />
      {!isDefective && <Profile profile={profile} />}
      {worst !== undefined && (
        <>
          <Requests of={worst} />
          {worst.hasEnding && !isDefective && <p class="detail">{pageSentence(worst.cause)}.</p>}
          <Fix of={worst} />
        </>
      )}
      {isDefective && <Profile profile={profile} />}
      <Caveats caveats={caveats} />
      {picture !== undefined && <FixedPicture picture={picture} id={id} />}
      {worst?.file !== undefined && (
        <p>
          <a {...linkTo(worst)}>Open this run, step by step</a>
        </p>
      )}
      {groups.map(({ title, violations }) => (
        <>
          <Heading class="part">{title}</Heading>
          <ul class="violations">
            {violations.map((one) => (
              <Violation one={one} />
            ))}
          </ul>
        </>
      ))}
      {notes.map((text) => (
        <p>{capitalised(text)}</p>
      ))}
      {coverage.length > 0 && (
        <>
          <Heading class="part">Coverage (evidence, not proof)</Heading>
          <ul class="coverage">
            {coverage.map((text) => (
              <li>{text}</li>
            ))}
          </ul>
        </>
      )}
      {again !== undefined && <Again command={again} />}
    </article>
  )
}
