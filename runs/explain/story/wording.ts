/** The forms of a sentence. Each has two texts, made of the same parts: one for a table with a column of actors, one that stands alone. */

/** What happened, and who acted. */
export interface Wording {
  /** The node that acts; empty for the announcement of a fault. */
  readonly actor: string
  /** What happened, without the actor: `its lease has expired`. */
  readonly text: string
  /** The same as a whole sentence: `client-1’s lease has expired`. */
  readonly sentence: string
}

/** The actor is the subject. `inFull` is the predicate where there is room for more. */
export const does = (actor: string, predicate: string, inFull = predicate): Wording => ({
  actor,
  text: predicate,
  sentence: `${actor} ${inFull}`,
})

/** The subject belongs to the actor: `lease has expired`. */
export const its = (actor: string, clause: string, inFull = clause): Wording => ({
  actor,
  text: `its ${clause}`,
  sentence: `${actor}’s ${inFull}`,
})

/** The clause has a subject of its own. */
export const states = (actor: string, clause: string): Wording => ({
  actor,
  text: clause,
  sentence: clause,
})

/** A text with a capital letter at its beginning. */
export const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)
