/** The example of the page on the library: your own properties over its plans. */

import fc from 'fast-check'
import { algorithmNamed, plansFor, run } from 'locksim'

const lock = algorithmNamed('zk-sequential')
const plans = plansFor(lock, { faults: ['pause', 'message'], fencing: 'all' })
const isEffectKept = ({ guarantee, verdict }: { guarantee: string; verdict: string }): boolean =>
  guarantee !== 'exclusion/effect' || verdict !== 'violated'

fc.assert(fc.property(plans, (plan) => run(plan).verdicts.every(isEffectKept)))
