/** Parameters of a lock: their types, defaults and descriptions. */

/** A duration in ms. */
export interface DurationParameter {
  readonly type: 'duration'
  readonly default: number
  readonly about: string
}
/** An integer. */
export interface CountParameter {
  readonly type: 'count'
  readonly default: number
  readonly about: string
}
/** On or off. */
export interface FlagParameter {
  readonly type: 'flag'
  readonly default: boolean
  readonly about: string
  /** What goes wrong with the value that is not the default. locksim never advises that value, and warns if it is set. */
  readonly price?: string
  /** Set if only the model has the value that is not the default. Advice to use it says so. */
  readonly onlyInModel?: boolean
}
/** One of several words. */
export interface ChoiceParameter<Word extends string = string> {
  readonly type: 'choice'
  readonly default: Word
  readonly words: readonly Word[]
  readonly about: string
  /** The words that build a bug into the lock. locksim never advises them, even if one happens to help in a failing run. */
  readonly bugs?: readonly Word[]
  /** The words that only the model has, and not the real system. Advice to use one says so. */
  readonly onlyInModel?: readonly Word[]
}

export type ParameterDefinition =
  | DurationParameter
  | CountParameter
  | FlagParameter
  | ChoiceParameter
/** The parameters of one lock. */
export type ParameterDefinitions = Readonly<Record<string, ParameterDefinition>>

/** The parameter values that a lock's methods get. */
export type ParameterValues<Definitions extends ParameterDefinitions> = {
  readonly [Name in keyof Definitions]: Definitions[Name] extends ChoiceParameter<infer Word>
    ? Word
    : Definitions[Name] extends FlagParameter
      ? boolean
      : number
}

/** Defines a duration in ms. By convention its name ends in `Ms`. */
export const duration = (byDefault: number, about: string): DurationParameter => ({
  type: 'duration',
  default: byDefault,
  about,
})

/** Defines an integer. */
export const count = (byDefault: number, about: string): CountParameter => ({
  type: 'count',
  default: byDefault,
  about,
})

/**
 * Defines a parameter that is true or false. `price` says what goes wrong with the value that is not the default: locksim then never
 * advises that value, and warns if it is set. `onlyInModel` says that the real system does not have that value.
 */
export const flag = (
  byDefault: boolean,
  about: string,
  marks: Pick<FlagParameter, 'price' | 'onlyInModel'> = {},
): FlagParameter => ({
  type: 'flag',
  default: byDefault,
  about: marks.price === undefined ? about : `${about}; its price: ${marks.price}`,
  ...marks,
})

/**
 * Defines a choice between several words. `bugs` lists those that build a bug into the lock, which locksim never advises. `onlyInModel`
 * lists those that the real system does not have.
 */
export const oneOf = <const Word extends string>(
  words: readonly Word[],
  byDefault: NoInfer<Word>,
  about: string,
  marks: Pick<ChoiceParameter<NoInfer<Word>>, 'bugs' | 'onlyInModel'> = {},
): ChoiceParameter<Word> => ({ type: 'choice', default: byDefault, words, about, ...marks })
