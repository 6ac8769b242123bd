/** Adds the field names of release 7df8c2d to JSON output, for scripts that read these. */

/** Today's names, with those of that release. */
const FIELDS: Readonly<Record<string, string>> = {
  guarantee: 'promise',
  requirement: 'wish',
  requirements: 'wishes',
  tookEffect: 'landed',
  neverTookEffect: 'neverLanded',
  failures: 'mishaps',
  failedRuns: 'mishapCount',
}

/** The names of that release. */
export const OLD_FIELDS: readonly string[] = Object.values(FIELDS)

/** In the coverage of a campaign, the counts of each kind of fault had another name. */
const COVERAGE: Readonly<Record<string, string>> = { ...FIELDS, faults: 'landed' }

/** Documents of their own, and data by names that a user may have chosen. */
const AS_THEY_ARE: readonly string[] = [
  'plan',
  'asDrawn',
  'counterexample',
  'parameters',
  'measures',
  'trace',
  'witness',
]

/** The same value, in which renamed fields also have their old names. */
export const withOldFields = <Value>(value: Value, names = FIELDS): Value => {
  if (Array.isArray(value)) return value.map((one: unknown) => withOldFields(one, names)) as Value
  if (typeof value !== 'object' || value === null) return value
  const fields = Object.entries(value).flatMap(([name, inner]: [string, unknown]) => {
    if (AS_THEY_ARE.includes(name)) return [[name, inner]]
    const named = withOldFields(inner, name === 'coverage' ? COVERAGE : names)
    const old = names[name]
    return old === undefined
      ? [[name, named]]
      : [
          [name, named],
          [old, named],
        ]
  })
  return Object.fromEntries(fields) as Value
}
