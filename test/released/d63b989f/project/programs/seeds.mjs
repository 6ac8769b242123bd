// Prints the plans that seeds 0 to 49 draw for each built-in lock.
import { algorithms, drawPlan } from 'locksim'

const plansOf = (lock) => Array.from({ length: 50 }, (_, seed) => drawPlan(lock, seed))
console.log(JSON.stringify(Object.fromEntries(algorithms.map((lock) => [lock.name, plansOf(lock)]))))
