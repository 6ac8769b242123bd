/** How to fix the violation that the headline is about. */

import type { Advice } from '../../core.ts'
import { pageSentence } from '../words.ts'

const Effect = ({ options, onTry }: { readonly options: string; readonly onTry?: Try }) =>
  onTry === undefined ? (
    <span class="note">
      To see the effect, add <code>{options}</code> to the command.
    </span>
  ) : (
    <button type="button" onClick={onTry}>
      Try it
    </button>
  )

type Try = (() => void) | undefined

/**
 * The line. Without advice it is empty, so that the picture below does not move while a fault is dragged. `onTry` changes the run as advised;
 * without it, the line names the options for that.
 */
export const AdviceLine = ({
  advice,
  onTry,
}: {
  readonly advice: Advice | undefined
  readonly onTry?: Try
}) => (
  <p class="advice">
    {advice !== undefined && (
      <>
        <b>Fix:</b> {pageSentence(advice.text, true)}
        {advice.page !== undefined && (
          <>
            , see <code>docs/{advice.page}</code> of locksim
          </>
        )}
        . {advice.options !== undefined && <Effect options={advice.options} onTry={onTry} />}
      </>
    )}
  </p>
)
