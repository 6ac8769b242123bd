/** The harm of a violation in a few words. They must be true of every violation of their guarantee. */

import type { GuaranteeName } from '#checkers'

const HARMS: Readonly<Record<string, string>> = {
  'exclusion/service': 'lock granted twice',
  'exclusion/belief': 'too many holders',
  'exclusion/validity': 'valid leases overlap',
  'exclusion/effect': 'race on the data',
  fencing: 'tokens out of order',
  'lost-update': 'wrong stored value',
  ownership: 'wrong lock ended or renewed',
  reentrancy: 'nested locking fails',
  once: 'job missed or repeated',
  'deadlock-freedom': 'nobody gets in',
  availability: 'lock unavailable',
  starvation: 'a client starves',
  fairness: 'a waiter is overtaken',
  agreement: 'decisions differ',
  'commit-validity': 'wrong decision',
  blocking: 'participant blocked',
  termination: 'no decision',
  invariant: 'wrong data',
  progress: 'a job is stuck',
} satisfies Partial<Record<GuaranteeName, string>>

export const harmWords = (guarantee: string): string => HARMS[guarantee] ?? `${guarantee} violated`

/** The name of a guarantee, as options need it, with the harm of its violation. */
export const namedHarm = (guarantee: string): string =>
  guarantee in HARMS ? `${guarantee} (${harmWords(guarantee)})` : guarantee

/** The title of a verdict. A finer guarantee such as `exclusion/validity` gets its harm, because its name does not explain it. */
export const explainedTitle = (title: string): string =>
  title.includes('/') ? namedHarm(title) : title
