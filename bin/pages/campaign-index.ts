/** `fuzz --html`: the page with the answer of the whole campaign, which links to the pages of its counterexamples. */

import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { fileError, makeWritable, writeWhole } from '../../runs/files/text-file.ts'
import { campaignPageOf } from '../../runs/output/html/campaign-summary.ts'
import type { CampaignPageInput } from '../../runs/output/html/campaign-summary.ts'
import { CAMPAIGN_BEGINS, loadCampaignText } from '../../runs/output/html/campaign-text.ts'
import { withoutDownload } from '../../runs/engine/plan/repeat.ts'

/** The page of a campaign that has not run yet. */
export interface CampaignIndex {
  readonly path: string
  write(input: CampaignPageInput): void
}

const isForeign = (path: string): boolean => {
  try {
    const status = statSync(path, { throwIfNoEntry: false })
    if (status === undefined) return false
    // Git may have changed the ends of its lines.
    const textOf = (): string => readFileSync(path, 'utf8').replaceAll('\r', '')
    return !status.isFile() || !textOf().startsWith(CAMPAIGN_BEGINS)
  } catch (error) {
    throw fileError('read', path, error)
  }
}

/**
 * Prepares the folder before the campaign runs. If it has an `index.html` that no campaign wrote, the page gets another name.
 *
 * @throws InputError if it cannot be written
 */
export const openIndex = async (folder: string): Promise<CampaignIndex> => {
  makeWritable(folder)
  let path = join(folder, 'index.html')
  for (let number = 2; isForeign(path); number++) path = join(folder, `index-${number}.html`)
  const textOf = await loadCampaignText()
  return {
    path,
    write: (input) => writeWhole(path, withoutDownload(textOf(campaignPageOf(input)))),
  }
}
