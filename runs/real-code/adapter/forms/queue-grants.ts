/** What the servers of a job queue store of a grant, and to which hold it belongs. */

import type { Origin, ServerView, ServiceViews } from '#sim'
import { holdAfter } from '../../../engine/workloads/lock/lock-client.ts'

type Entry = NonNullable<ReturnType<ServerView<ServiceViews['redis']>['data']['granted']>>

/** A key of the lock on a master, and the request that wrote it. */
export interface StoredGrant {
  readonly key: string
  readonly entry: Entry
  readonly writer: Origin
}

/** A text that changes with each grant and each renewal. */
export const grantRecordOf = (stored: readonly StoredGrant[]): string =>
  JSON.stringify(stored.map(({ entry }) => [entry.value, entry.expiresAtMs]))

/** A text that a renewal does not change, although it may write the key again: with another TTL, or another score. */
export const grantIdentityOf = ({ key, entry: { value } }: StoredGrant): string =>
  JSON.stringify([key, value], (name, part: unknown) => (name === 'score' ? undefined : part))

/** For requests that were sent during a release: the identity of the grant that it releases. */
export const releasedGrants = new WeakMap<Origin, string>()

/** The hold that has a grant. One request may complete a job and take the next one, but a renewal may be sent during the release, too. */
export const holdOfStored = (stored: StoredGrant): Origin => {
  const { writer } = stored
  return writer.activity === 'releasing' && releasedGrants.get(writer) !== grantIdentityOf(stored)
    ? { client: writer.client, hold: holdAfter(writer.hold), activity: 'acquiring' }
    : writer
}
