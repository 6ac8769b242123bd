/** The page of a campaign: the answer first, then each lock. It is rendered when it is written, and has no script. */

import { renderToStaticMarkup } from 'preact-render-to-string'
import type { CampaignPage } from '../../html/campaign-page.ts'
import { Again, Caveats, LockAnswer, Signed } from './lock-answer.tsx'
import styles from './campaign.css?inline'

const Locks = ({ page: { summary, locks, again } }: { readonly page: CampaignPage }) =>
  summary === undefined ? (
    locks.map((lock) => <LockAnswer lock={lock} id="lock" level={1} />)
  ) : (
    <>
      <h1>
        <Signed said={summary} />
      </h1>
      <ol class="locks">
        {locks.map(({ headline, caveats, worst }, index) => (
          <li>
            <Signed said={headline} href={`#lock-${index + 1}`} />
            {worst === undefined && <Caveats caveats={caveats} />}
          </li>
        ))}
      </ol>
      {again !== undefined && <Again command={again} />}
      {locks.map((lock, index) => (
        <LockAnswer lock={lock} id={`lock-${index + 1}`} level={2} />
      ))}
    </>
  )

/** The markup of the page, without its doctype. */
export const campaignMarkup = (page: CampaignPage): string =>
  renderToStaticMarkup(
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta
          http-equiv="Content-Security-Policy"
          content="default-src 'none'; style-src 'unsafe-inline'; img-src data:"
        />
        <meta name="referrer" content="no-referrer" />
        <link rel="icon" href="data:," />
        <title>{(page.summary ?? page.locks[0]?.headline)?.text}</title>
        <style dangerouslySetInnerHTML={{ __html: styles }} />
      </head>
      <body>
        <main>
          <Locks page={page} />
        </main>
      </body>
    </html>,
  )
