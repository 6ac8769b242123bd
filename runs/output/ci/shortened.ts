/** Cuts texts that are too long for their reader. */

/** The text with at most so many characters; an ellipsis shows that its end is missing. */
export const shortened = (text: string, charactersMax: number): string =>
  text.length <= charactersMax
    ? text
    : // Half of a character that consists of two code units is no valid text.
      `${text.slice(0, charactersMax - 1).replace(/[\uD800-\uDBFF]$/, '')}…`
