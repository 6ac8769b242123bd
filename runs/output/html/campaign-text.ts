/** The page of a campaign as one HTML file without scripts. */

import { pathToFileURL } from 'node:url'
import type { CampaignPage } from './campaign-page.ts'
import { printableData } from '../../engine/plan/printable.ts'
import { builtFile } from './page-text.ts'

/** What `npm run build` makes of `runs/output/pages/campaign/`. */
interface Renderer {
  readonly campaignMarkup: (page: CampaignPage) => string
}

/** How the file begins. A file that begins otherwise belongs to somebody else. */
export const CAMPAIGN_BEGINS = '<!doctype html>\n<!-- Written by locksim fuzz -->\n'

/**
 * Loads the function that gives the text of the file.
 *
 * @throws InputError if this installation of locksim has no pages
 */
export const loadCampaignText = async (): Promise<(page: CampaignPage) => string> => {
  const url = pathToFileURL(builtFile('campaign-view.js')).href
  const { campaignMarkup } = (await import(url)) as Renderer
  return (page) => `${CAMPAIGN_BEGINS}${campaignMarkup(printableData(page))}\n`
}
