/** The example of the page on the library: shrinks a random plan in code. */

import { algorithmNamed, breaks, causeOf, drawPlan, shrink } from 'locksim'

const lock = algorithmNamed('redlock')
const plan = drawPlan(lock, 10)
const smallest = shrink(lock, plan, breaks(lock, 'exclusion/effect')).plan
console.log(causeOf(lock, smallest, 'exclusion/effect'))
