/** Makes the repairs of different outputs comparable. */

/** A repair with its options, as the terminal writes it. */
export const repairLine = (repair?: { text: string; options?: string | null } | null) =>
  repair ? [repair.text, repair.options].filter(Boolean).join(': ') : undefined

/** The repair in a report for the terminal. */
export const repairIn = (text: string) =>
  /^fix: +(.*(?:\n {7}.*)*)/m
    .exec(text)?.[1]
    ?.replaceAll(/\s+/g, ' ')
    .replace(/(?:, see \S+)?(?: \((?:not tried|it fixed .*)\))?$/, '')
