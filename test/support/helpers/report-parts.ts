/** The parts of a printed counterexample, without its line breaks. */

export const unwrapped = (text: string): string => text.replaceAll(/\s+/g, ' ').trim()

/** The first sentence of the form `lock violates guarantee: what happened.` that begins a line. */
export const headlineIn = (report: string): string | undefined => {
  const [paragraph = ''] =
    /^\S+ \S+ violates (?:[^:\n]|\n {2})+:.*(?:\n {2}.*)*/m.exec(report) ?? []
  return /^\S+ (.*?\.)(?= [A-Za-z]|$)/.exec(unwrapped(paragraph))?.[1]
}

/** What follows a label such as `steps` up to the next line that is not indented. */
export const partOf = (report: string, label: string): string =>
  unwrapped(new RegExp(`^${label}:(.*(?:\\n .*)*)`, 'm').exec(report)?.[1] ?? '')

/** A report from its headline on. */
export const belowVerdicts = (report: string): string =>
  report.slice(Math.max(0, report.search(/^[✓✗⊘~?!]+ \S+(?: violates |: |, cut off)/m)))
