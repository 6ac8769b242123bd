/** The harm of a violation in a few words. They must be true of every violation of their guarantee. */

import type { GuaranteeName } from '#checkers'

const HARMS: Readonly<Record<string, string>> = {
  'exclusion/service': 'lock granted twice',
  'exclusion/belief': 'too many holders',
  'exclusion/validity': 'valid leases overlap',
  'exclusion/effect': 'jobs interleave',
  fencing: 'tokens out of order',
  'lost-update': 'wrong counter value',
  ownership: 'acts on the wrong hold',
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
