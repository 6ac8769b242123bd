/** Collects the output of a program. */

import { outside } from './environment.ts'
import { loadingNow } from './loading.ts'

/** Prints a text. */
export const print = (text: string): void => {
  loadingNow()?.printed.push(text)
  outside.print(text)
}
