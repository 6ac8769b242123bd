/** Plants mistakes in a model, and counts the recordings that are needed to detect each. */

import { UnfitEdit, withEditedCopy } from '../../support/helpers/edited-copy.ts'
import type { AnyComparison, Mistake } from './comparison.ts'

const kindAt = (comparison: AnyComparison, recording: unknown): string | undefined => {
  try {
    const difference = comparison.replay(recording)
    return difference && `${difference.step} ${difference.kind}`
  } catch {
    return 'the model fails'
  }
}

/**
 * The number of recordings until the model with the mistake differs and the correct one does not; undefined if none
 * shows it, or a text if the mistake cannot be planted.
 */
export const findMistake = async (
  comparison: AnyComparison,
  mistake: Mistake,
  recordings: readonly unknown[],
): Promise<number | string | undefined> => {
  try {
    return await withEditedCopy(
      mistake,
      'test/fidelity/conformance/index.js',
      ({ comparisons }: { readonly comparisons: readonly AnyComparison[] }) => {
        const mistaken = comparisons.find(({ name }) => name === comparison.name) as AnyComparison
        const at = recordings.findIndex(
          (recording) => kindAt(mistaken, recording) !== kindAt(comparison, recording),
        )
        return at < 0 ? undefined : at + 1
      },
    )
  } catch (error) {
    if (error instanceof UnfitEdit) return error.message
    throw error
  }
}
