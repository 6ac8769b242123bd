/** The journal of a lock's campaign: one line for each finished part, written to disk before its result is used. */

import { createHash } from 'node:crypto'
import { closeSync, fsyncSync, openSync } from 'node:fs'
import { omitted } from '../../engine/plan/defaults.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { linesOf } from '../../files/read-text.ts'
import { fileError, writeAll } from '../../files/text-file.ts'
import type { RunRange } from './campaign.ts'
import type { CampaignSum } from './sum.ts'

/** The finished parts of a campaign. */
export interface Journal {
  /** The sum of a part that was finished earlier. */
  known(part: RunRange): CampaignSum | undefined
  /** Saves a sum. It is on disk when this returns. */
  add(part: RunRange, sum: CampaignSum): void
  close(): void
}

interface Part {
  readonly from: number
  readonly to: number
  readonly sum: CampaignSum
}

const CHECKSUM_DIGITS = 16

/** It covers the code and the request, so that a result from before an edit is never reused. */
const checksumOf = (campaign: string, text: string): string =>
  createHash('sha256').update(`${campaign}\n${text}`).digest('hex').slice(0, CHECKSUM_DIGITS)

/** The parts in a file by their first run. A line that is damaged, or belongs to another campaign, is ignored. */
const readParts = (path: string, campaign: string): Map<number, Part> => {
  const parts = new Map<number, Part>()
  try {
    for (const line of linesOf(path, (bytes) => bytes.toString())) {
      const text = line.slice(CHECKSUM_DIGITS + 1)
      if (line !== `${checksumOf(campaign, text)} ${text}`) continue
      const part = JSON.parse(text) as Part
      parts.set(part.from, part)
    }
  } catch (error) {
    // There is no file yet, or a line in it is so long that it cannot be ours. All further parts run again.
    if (!(error instanceof InputError)) throw error
  }
  return parts
}

/**
 * Opens the journal of one lock.
 *
 * @param campaign identifies the code and the request. Parts of other campaigns in the file are not used
 * @throws InputError if the file cannot be written
 */
export const openJournal = (path: string, campaign: string): Journal => {
  const parts = readParts(path, campaign)
  const attempt = <Result>(act: () => Result): Result => {
    try {
      return act()
    } catch (error) {
      throw fileError('write the campaign to', path, error)
    }
  }
  const file = attempt(() => openSync(path, 'a'))
  return {
    known({ from, to }) {
      const part = parts.get(from)
      parts.delete(from)
      // The last part of a campaign with fewer runs is shorter.
      return part?.to === to ? part.sum : undefined
    },
    add({ from, to }, sum) {
      // A diagnosis is large, and can be made again from the number of its run.
      const endings = sum.endings?.map((one) => omitted(one, 'diagnosis'))
      const text = JSON.stringify({ from, to, sum: { ...sum, endings } })
      attempt(() => {
        // The line before may be incomplete.
        writeAll(file, `\n${checksumOf(campaign, text)} ${text}`)
        fsyncSync(file)
      })
    },
    close: () => closeSync(file),
  }
}
